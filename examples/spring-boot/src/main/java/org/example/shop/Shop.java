package org.example.shop;

import io.annulus.api.lock.Leadership;
import java.io.Serializable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@SpringBootApplication @EnableCaching @EnableScheduling
public class Shop {
    public record Price(String item, double amount) implements Serializable {}

    @Autowired Leadership leadership;

    @Cacheable(cacheNames = "prices", sync = true)
    public Price price(String item) { return new Price(item, Math.random()); }

    @Scheduled(fixedRate = 1000)
    public void report() { leadership.token().ifPresent(token -> System.out.println("Report with token " + token)); }

    public static void main(String[] args) {
        System.out.println(SpringApplication.run(Shop.class, args).getBean(Shop.class).price("tea"));
    }
}
