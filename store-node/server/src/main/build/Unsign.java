import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.jar.Manifest;

/// Removes the signatures and digests from jars. It is several times faster than `jar`, which would compress every class again.
@SuppressWarnings("DefaultPackage") // The build runs it as a source file.
final class Unsign {
  private Unsign() {}

  public static void main(String[] jars) throws IOException {
    for (String jar : jars) {
      try (FileSystem zip = FileSystems.newFileSystem(Path.of(jar));
          DirectoryStream<Path> signatures =
              Files.newDirectoryStream(zip.getPath("META-INF"), "*.{SF,RSA,DSA,EC}")) {
        for (Path signature : signatures) {
          Files.delete(signature);
        }
        removeDigests(zip.getPath("META-INF/MANIFEST.MF"));
      }
    }
  }

  /// Keeps the file's date, so that the build is reproducible.
  private static void removeDigests(Path file) throws IOException {
    FileTime date = Files.getLastModifiedTime(file);
    Manifest manifest = new Manifest();
    try (InputStream in = Files.newInputStream(file)) {
      manifest.read(in);
    }
    manifest.getEntries().clear();
    try (OutputStream out = Files.newOutputStream(file)) {
      manifest.write(out);
    }
    Files.getFileAttributeView(file, BasicFileAttributeView.class).setTimes(date, date, date);
  }
}
