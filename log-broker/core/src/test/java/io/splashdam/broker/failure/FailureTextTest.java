package io.splashdam.broker.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class FailureTextTest {
    @Test
    void anIoErrorIsDescribedWithoutItsClass() {
        assertThat(FailureText.of(new NoSuchFileException("a"))).isEqualTo("a: no such file or directory");
        assertThat(FailureText.of(new UncheckedIOException(new AccessDeniedException("a"))))
                .isEqualTo("a: permission denied");
        assertThat(FailureText.of(new FileSystemException("a", null, "Too many open files")))
                .isEqualTo("a: Too many open files");
        assertThat(FailureText.of(new IOException("No space left on device"))).isEqualTo("No space left on device");
        assertThat(FailureText.of(new MalformedInputException(1))).isEqualTo("invalid character encoding");
    }

    @Test
    void theClassIsKeptIfTheMessageDoesNotExplainTheFailure() {
        assertThat(FailureText.of(new EOFException())).contains("EOFException");
        assertThat(FailureText.of(new IndexOutOfBoundsException("7"))).contains("IndexOutOfBoundsException: 7");
    }
}
