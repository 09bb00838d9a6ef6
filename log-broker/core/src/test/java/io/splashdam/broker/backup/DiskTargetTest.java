package io.splashdam.broker.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskTargetTest {
    @Test
    void aVolumeThatIgnoresCaseGetsNoBackupOfBothSpellings() throws IOException {
        var files = List.of(new BackupFile("logs/Orders-0/0.log", 1), new BackupFile("logs/orders-0/0.log", 1));
        try (FileSystem mac = Jimfs.newFileSystem(Configuration.osX());
                var target = new DiskTarget(mac.getPath("/backup"))) {
            assertThatThrownBy(() -> target.publish(new Manifest(files))).hasMessageContaining("ignores case");
        }
    }
}
