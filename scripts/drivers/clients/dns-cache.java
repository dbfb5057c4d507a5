import java.net.InetAddress;
import java.util.Scanner;

class DnsCache {
  public static void main(String[] args) throws Exception {
    System.out.println("Java " + System.getProperty("java.version"));
    for (var names = new Scanner(System.in); names.hasNextLine(); ) {
      System.out.println(InetAddress.getByName(names.nextLine()).getHostAddress());
    }
  }
}
