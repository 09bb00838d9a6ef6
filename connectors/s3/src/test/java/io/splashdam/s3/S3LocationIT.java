package io.splashdam.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.UnavailableException;
import io.splashdam.broker.storage.Upload;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("scaled")
class S3LocationIT {
    private final S3Server server = S3Server.shared();
    private final BucketLocation bucket = server.newBucket();

    @Test
    void aLargeObjectIsWrittenInPartsAndReadInRanges() throws IOException {
        byte[] content = new byte[ObjectUpload.PART_BYTES + 12_345];
        new Random(1).nextBytes(content);
        Location object = bucket.resolve("large");
        try (Upload upload = object.create()) {
            upload.write(content);
            assertThat(object.isFile()).isFalse();
            upload.publish();
        }
        Location listed = bucket.list().get(0);
        assertThat(listed.stamp()).isEqualTo(object.stamp());
        listed.moveTo(bucket.resolve("copied"));
        bucket.list().get(0).moveTo(bucket.resolve("moved"));

        try (InputStream in = bucket.list().get(0).newInputStream()) {
            assertThat(Arrays.equals(in.readAllBytes(), content)).isTrue();
        }
        assertThat(S3Server.objects(bucket, ".*")).containsOnlyKeys("moved");
    }

    @Test
    void aListedObjectIsGoneWhenAnotherVersionHasReplacedIt() throws IOException {
        bucket.resolve("a").write("first".getBytes(UTF_8));
        Location listed = bucket.list().get(0);
        assertThat(listed.stamp()).isEqualTo(bucket.resolve("a").stamp());

        bucket.resolve("a").write("other".getBytes(UTF_8));

        assertThatThrownBy(() -> listed.newInputStream().read()).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> listed.moveTo(bucket.resolve("b"))).isInstanceOf(NoSuchFileException.class);
        listed.delete();
        assertThat(S3Server.lines(bucket, ".*")).containsExactly("other");
    }

    @Test
    void aConditionalWriteNeedsThePresentVersion() throws IOException {
        BucketLocation object = bucket.resolve("state");
        String first = object.writeIf(null, new byte[] {1}).orElseThrow();

        assertThat(object.writeIf(null, new byte[] {2})).isEmpty();
        assertThat(object.writeIf(first, new byte[] {3})).isPresent();
        assertThat(object.writeIf(first, new byte[] {4})).isEmpty();
        assertThat(object.read()).containsExactly(3);
    }

    @Test
    void keysMayHaveSpacesAndOtherSigns() throws IOException {
        String name = "city=Köln/a b+c%2F&.csv";
        bucket.resolve("in/" + name).write(new byte[] {1});
        bucket.resolve("inner").write(new byte[] {1});

        S3Server.objects(bucket.resolve("in"), ".*").get(name).moveTo(bucket.resolve("out/" + name));

        assertThat(S3Server.objects(bucket, ".*")).containsOnlyKeys("inner", "out/" + name);
    }

    @Test
    void aMissingBucketIsNotAnEmptyOne() {
        assertThatThrownBy(() -> Location.of(Path.of("s3://missing/in")).list())
                .isNotInstanceOf(UnavailableException.class)
                .hasMessageContaining("s3://missing/in: there is no such bucket");
    }
}
