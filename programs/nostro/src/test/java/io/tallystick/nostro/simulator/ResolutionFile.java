package io.tallystick.nostro.simulator;

import com.prowidesoftware.swift.model.mx.MxCamt02900109;
import com.prowidesoftware.swift.model.mx.MxCamt05600108;
import com.prowidesoftware.swift.model.mx.dic.BranchAndFinancialInstitutionIdentification6;
import com.prowidesoftware.swift.model.mx.dic.CancellationStatusReason3Choice;
import com.prowidesoftware.swift.model.mx.dic.CancellationStatusReason4;
import com.prowidesoftware.swift.model.mx.dic.Case5;
import com.prowidesoftware.swift.model.mx.dic.CaseAssignment5;
import com.prowidesoftware.swift.model.mx.dic.FIToFIPaymentCancellationRequestV08;
import com.prowidesoftware.swift.model.mx.dic.FinancialInstitutionIdentification18;
import com.prowidesoftware.swift.model.mx.dic.InvestigationStatus5Choice;
import com.prowidesoftware.swift.model.mx.dic.OrganisationIdentification29;
import com.prowidesoftware.swift.model.mx.dic.Party38Choice;
import com.prowidesoftware.swift.model.mx.dic.Party40Choice;
import com.prowidesoftware.swift.model.mx.dic.PartyIdentification135;
import com.prowidesoftware.swift.model.mx.dic.PaymentTransaction102;
import com.prowidesoftware.swift.model.mx.dic.PaymentTransaction106;
import com.prowidesoftware.swift.model.mx.dic.ResolutionOfInvestigationV09;
import com.prowidesoftware.swift.model.mx.dic.UnderlyingTransaction22;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;

/**
 * A bank's answer to a recall (camt.029.001.09), which Prowide's library writes. Empty parts are
 * left out.
 *
 * @param sender BIC of the bank that answers
 * @param originator BIC of the bank whose answer it relays
 */
public record ResolutionFile(
    String sender,
    String originator,
    String receiver,
    String caseId,
    String instruction,
    String uetr) {

  /** The settlement bank's answer, which knows only what the library reads in the recall's file. */
  public static ResolutionFile answering(Path recall) throws IOException {
    FIToFIPaymentCancellationRequestV08 request =
        MxCamt05600108.parse(Files.readString(recall)).getFIToFIPmtCxlReq();
    PaymentTransaction106 payment = request.getUndrlyg().get(0).getTxInf().get(0);
    return new ResolutionFile(
        request.getAssgnmt().getAssgne().getAgt().getFinInstnId().getBICFI(),
        "",
        request.getAssgnmt().getAssgnr().getAgt().getFinInstnId().getBICFI(),
        payment.getCase().getId(),
        payment.getOrgnlInstrId(),
        payment.getOrgnlUETR());
  }

  public ResolutionFile from(String bic) {
    return new ResolutionFile(bic, originator, receiver, caseId, instruction, uetr);
  }

  public ResolutionFile relaying(String bic) {
    return new ResolutionFile(sender, bic, receiver, caseId, instruction, uetr);
  }

  /**
   * Returns the file, whose name is the message's id.
   *
   * @param status {@code CNCL}, {@code PDCR} or {@code RJCR}
   * @param reason such as {@code NOAS}; empty for none
   */
  public Path write(Path file, String status, String reason) throws IOException {
    ResolutionOfInvestigationV09 resolution =
        new ResolutionOfInvestigationV09()
            .setAssgnmt(
                new CaseAssignment5()
                    .setId(file.getFileName().toString())
                    .setAssgnr(bank(sender))
                    .setAssgne(bank(receiver))
                    .setCreDtTm(OffsetDateTime.parse("2027-01-13T12:00:00+01:00")))
            .setSts(new InvestigationStatus5Choice().setConf(status))
            .addCxlDtls(new UnderlyingTransaction22().addTxInfAndSts(transaction(reason)));
    return Files.writeString(file, new MxCamt02900109().setRsltnOfInvstgtn(resolution).message());
  }

  private PaymentTransaction102 transaction(String reason) {
    CancellationStatusReason4 why = new CancellationStatusReason4();
    if (!reason.isEmpty()) {
      why.setRsn(new CancellationStatusReason3Choice().setCd(reason));
    }
    if (!originator.isEmpty()) {
      why.setOrgtr(
          new PartyIdentification135()
              .setId(
                  new Party38Choice()
                      .setOrgId(new OrganisationIdentification29().setAnyBIC(originator))));
    }
    return new PaymentTransaction102()
        .setRslvdCase(caseId.isEmpty() ? null : new Case5().setId(caseId).setCretr(bank(receiver)))
        .setOrgnlInstrId(instruction.isEmpty() ? null : instruction)
        .setOrgnlUETR(uetr.isEmpty() ? null : uetr)
        .addCxlStsRsnInf(why);
  }

  private static Party40Choice bank(String bic) {
    return new Party40Choice()
        .setAgt(
            new BranchAndFinancialInstitutionIdentification6()
                .setFinInstnId(new FinancialInstitutionIdentification18().setBICFI(bic)));
  }
}
