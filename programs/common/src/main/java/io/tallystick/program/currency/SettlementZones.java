package io.tallystick.program.currency;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;

/**
 * Time zones of the systems that settle each currency: the large-value system's own, or the central
 * bank's seat. The value date of a payment is the date in this zone.
 */
public final class SettlementZones {
  private static final String ZONES =
      """
      USD America/New_York
      EUR Europe/Brussels
      GBP Europe/London
      JPY Asia/Tokyo
      CHF Europe/Zurich
      CAD America/Toronto
      AUD Australia/Sydney
      NZD Pacific/Auckland
      SEK Europe/Stockholm
      NOK Europe/Oslo
      DKK Europe/Copenhagen
      PLN Europe/Warsaw
      CZK Europe/Prague
      HUF Europe/Budapest
      MXN America/Mexico_City
      BRL America/Sao_Paulo
      ZAR Africa/Johannesburg
      AED Asia/Dubai            AFN Asia/Kabul             ALL Europe/Tirane
      AMD Asia/Yerevan          AOA Africa/Luanda          ARS America/Argentina/Buenos_Aires
      AWG America/Aruba         AZN Asia/Baku              BAM Europe/Sarajevo
      BBD America/Barbados      BDT Asia/Dhaka             BHD Asia/Bahrain
      BIF Africa/Bujumbura      BMD Atlantic/Bermuda       BND Asia/Brunei
      BOB America/La_Paz        BSD America/Nassau         BTN Asia/Thimphu
      BWP Africa/Gaborone       BYN Europe/Minsk           BZD America/Belize
      CDF Africa/Kinshasa       CLP America/Santiago       CNH Asia/Hong_Kong
      CNY Asia/Shanghai         COP America/Bogota         CRC America/Costa_Rica
      CUP America/Havana        CVE Atlantic/Cape_Verde    DJF Africa/Djibouti
      DOP America/Santo_Domingo DZD Africa/Algiers         EGP Africa/Cairo
      ERN Africa/Asmara         ETB Africa/Addis_Ababa     FJD Pacific/Fiji
      FKP Atlantic/Stanley      GEL Asia/Tbilisi           GHS Africa/Accra
      GIP Europe/Gibraltar      GMD Africa/Banjul          GNF Africa/Conakry
      GTQ America/Guatemala     GYD America/Guyana         HKD Asia/Hong_Kong
      HNL America/Tegucigalpa   HTG America/Port-au-Prince IDR Asia/Jakarta
      ILS Asia/Jerusalem        INR Asia/Kolkata           IQD Asia/Baghdad
      IRR Asia/Tehran           ISK Atlantic/Reykjavik     JMD America/Jamaica
      JOD Asia/Amman            KES Africa/Nairobi         KGS Asia/Bishkek
      KHR Asia/Phnom_Penh       KMF Indian/Comoro          KPW Asia/Pyongyang
      KRW Asia/Seoul            KWD Asia/Kuwait            KYD America/Cayman
      KZT Asia/Almaty           LAK Asia/Vientiane         LBP Asia/Beirut
      LKR Asia/Colombo          LRD Africa/Monrovia        LSL Africa/Maseru
      LYD Africa/Tripoli        MAD Africa/Casablanca      MDL Europe/Chisinau
      MGA Indian/Antananarivo   MKD Europe/Skopje          MMK Asia/Yangon
      MNT Asia/Ulaanbaatar      MOP Asia/Macau             MRU Africa/Nouakchott
      MUR Indian/Mauritius      MVR Indian/Maldives        MWK Africa/Blantyre
      MYR Asia/Kuala_Lumpur     MZN Africa/Maputo          NAD Africa/Windhoek
      NGN Africa/Lagos          NIO America/Managua        NPR Asia/Kathmandu
      OMR Asia/Muscat           PAB America/Panama         PEN America/Lima
      PGK Pacific/Port_Moresby  PHP Asia/Manila            PKR Asia/Karachi
      PYG America/Asuncion      QAR Asia/Qatar             RON Europe/Bucharest
      RSD Europe/Belgrade       RUB Europe/Moscow          RWF Africa/Kigali
      SAR Asia/Riyadh           SBD Pacific/Guadalcanal    SCR Indian/Mahe
      SDG Africa/Khartoum       SGD Asia/Singapore         SHP Atlantic/St_Helena
      SLE Africa/Freetown       SOS Africa/Mogadishu       SRD America/Paramaribo
      SSP Africa/Juba           STN Africa/Sao_Tome        SVC America/El_Salvador
      SYP Asia/Damascus         SZL Africa/Mbabane         THB Asia/Bangkok
      TJS Asia/Dushanbe         TMT Asia/Ashgabat          TND Africa/Tunis
      TOP Pacific/Tongatapu     TRY Europe/Istanbul        TTD America/Port_of_Spain
      TWD Asia/Taipei           TZS Africa/Dar_es_Salaam   UAH Europe/Kiev
      UGX Africa/Kampala        UYU America/Montevideo     UZS Asia/Tashkent
      VES America/Caracas       VND Asia/Ho_Chi_Minh       VUV Pacific/Efate
      WST Pacific/Apia          XAF Africa/Douala          XCD America/St_Kitts
      XCG America/Curacao       XOF Africa/Dakar           YER Asia/Aden
      ZMW Africa/Lusaka         ZWG Africa/Harare
      """;

  private static final Map<String, ZoneId> BY_CURRENCY = read();

  private SettlementZones() {}

  /** The zone of the currency's settlement system; UTC for a code that is not listed. */
  public static ZoneId of(String currency) {
    return BY_CURRENCY.getOrDefault(currency, ZoneOffset.UTC);
  }

  private static Map<String, ZoneId> read() {
    String[] words = ZONES.strip().split("\\s+");
    Map<String, ZoneId> zones = new HashMap<>();
    for (int word = 0; word < words.length; word += 2) {
      zones.put(words[word], ZoneId.of(words[word + 1]));
    }
    return Map.copyOf(zones);
  }
}
