package com.example.wallet;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A member's wallet service. docs/build/wallet.md explains it. */
@SpringBootApplication
@EnableScheduling
public class WalletApplication {
  public static void main(String[] arguments) {
    SpringApplication.run(WalletApplication.class, arguments);
  }

  /** A customer waits for each call, so both limits are well below the defaults. */
  @Bean
  LedgerClient ledger(
      @Value("${wallet.ledger-url}") String url,
      @Value("${wallet.member}") String member,
      @Value("${wallet.key}") String keyFile)
      throws IOException {
    return LedgerClient.connect(
        ClientOptions.of(url)
            .signedBy(Path.of(keyFile))
            .participant(member)
            .answerWithin(Duration.ofSeconds(5))
            .retryFor(Duration.ofSeconds(10)));
  }
}
