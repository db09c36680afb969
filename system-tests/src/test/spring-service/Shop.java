package shop;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import java.io.IOException;
import java.nio.file.Path;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class Shop {
  @Bean
  LedgerClient ledger(@Value("${ledger.url}") String url, @Value("${ledger.key}") String key)
      throws IOException {
    return LedgerClient.connect(ClientOptions.of(url).signedBy(Path.of(key)));
  }
}
