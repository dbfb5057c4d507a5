import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.util.Scanner;
import java.util.jar.JarInputStream;

class HikariPool {
  public static void main(String[] args) throws Exception {
    var config = new HikariConfig();
    config.setJdbcUrl(
        "jdbc:mysql://127.0.0.1:" + System.getenv("DB_PORT") + "/" + System.getenv("DB_NAME"));
    config.setUsername("app");
    // A larger pool could still be filling when the endpoint changes.
    config.setMaximumPoolSize(1);
    // SAMPLE
    var pool = new HikariDataSource(config);
    var jar = HikariConfig.class.getProtectionDomain().getCodeSource().getLocation();
    var manifest = new JarInputStream(jar.openStream()).getManifest();
    System.out.println("HikariCP " + manifest.getMainAttributes().getValue("Bundle-Version"));
    for (var requests = new Scanner(System.in); requests.hasNextLine(); requests.nextLine()) {
      try (var conn = pool.getConnection()) {
        conn.createStatement().execute("INSERT INTO orders () VALUES ()");
        System.out.println("ok");
      }
    }
  }
}
