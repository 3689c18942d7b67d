<?xml version="1.0" encoding="UTF-8"?>
<c:Document xmlns:c="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08">
  <c:BkToCstmrStmt>
    <c:GrpHdr><c:MsgId>1</c:MsgId></c:GrpHdr>
    <c:Stmt>
      <c:Id>1</c:Id>
      <c:Acct><c:Id><c:IBAN>AT611904300234573201</c:IBAN></c:Id></c:Acct>
      <c:Bal><c:Amt Ccy="EUR">100.00</c:Amt><c:CdtDbtInd>CRDT</c:CdtDbtInd></c:Bal>
      <c:Ntry>
        <c:Amt Ccy="EUR">45.00</c:Amt>
        <c:CdtDbtInd>CRDT</c:CdtDbtInd>
        <c:Sts><c:Cd>BOOK</c:Cd></c:Sts>
        <c:BookgDt><c:DtTm>2026-03-16T23:30:00+01:00</c:DtTm></c:BookgDt>
        <c:ValDt><c:Dt>2026-03-20</c:Dt></c:ValDt>
        <c:BkTxCd/>
        <c:NtryDtls>
          <c:TxDtls>
            <c:Refs><c:EndToEndId>NOTPROVIDED</c:EndToEndId></c:Refs>
            <c:RltdPties>
              <c:Dbtr><c:Pty><c:Nm>Jürgen Müßig</c:Nm></c:Pty></c:Dbtr>
              <c:DbtrAcct><c:Id><c:IBAN>DE89370400440532013000</c:IBAN></c:Id></c:DbtrAcct>
              <c:CdtrAcct><c:Id><c:IBAN>AT611904300234573201</c:IBAN></c:Id></c:CdtrAcct>
            </c:RltdPties>
            <c:RmtInf><c:Strd><c:CdtrRefInf><c:Ref>RF0918DJRFAE</c:Ref></c:CdtrRefInf></c:Strd></c:RmtInf>
          </c:TxDtls>
        </c:NtryDtls>
      </c:Ntry>
    </c:Stmt>
    <c:Stmt>
      <c:Id>2</c:Id>
      <c:Acct><c:Id><c:IBAN>AT611904300234573201</c:IBAN></c:Id></c:Acct>
      <c:Bal><c:Amt Ccy="EUR">100.00</c:Amt><c:CdtDbtInd>CRDT</c:CdtDbtInd></c:Bal>
      <c:Ntry>
        <c:Amt Ccy="EUR">1234.5</c:Amt>
        <c:CdtDbtInd>CRDT</c:CdtDbtInd>
        <c:Sts><c:Cd>BOOK</c:Cd></c:Sts>
        <c:BookgDt><c:DtTm>2026-03-17T23:30:00+01:00</c:DtTm></c:BookgDt>
        <c:ValDt><c:Dt>2026-03-20</c:Dt></c:ValDt>
        <c:BkTxCd/>
        <c:NtryDtls>
          <c:TxDtls>
            <c:Refs><c:EndToEndId>NOTPROVIDED</c:EndToEndId></c:Refs>
            <c:RltdPties>
              <c:Dbtr><c:Pty><c:Nm>Ada Quill</c:Nm></c:Pty></c:Dbtr>
              <c:CdtrAcct><c:Id><c:IBAN>AT611904300234573201</c:IBAN></c:Id></c:CdtrAcct>
            </c:RltdPties>
            <c:RmtInf><c:Ustrd>Spende für</c:Ustrd><c:Ustrd>die B&#252;hne</c:Ustrd></c:RmtInf>
          </c:TxDtls>
        </c:NtryDtls>
      </c:Ntry>
      <c:Ntry>
        <c:Amt Ccy="EUR">80.10</c:Amt>
        <c:CdtDbtInd>DBIT</c:CdtDbtInd>
        <c:Sts><c:Cd>BOOK</c:Cd></c:Sts>
        <c:BookgDt><c:DtTm>2026-03-18T23:30:00+01:00</c:DtTm></c:BookgDt>
        <c:ValDt><c:Dt>2026-03-20</c:Dt></c:ValDt>
        <c:BkTxCd/>
      </c:Ntry>
      <c:Ntry>
        <c:Amt Ccy="EUR">20</c:Amt>
        <c:CdtDbtInd>CRDT</c:CdtDbtInd>
        <c:Sts><c:Cd>PDNG</c:Cd></c:Sts>
        <c:BookgDt><c:DtTm>2026-03-19T23:30:00+01:00</c:DtTm></c:BookgDt>
        <c:ValDt><c:Dt>2026-03-20</c:Dt></c:ValDt>
        <c:BkTxCd/>
      </c:Ntry>
    </c:Stmt>
  </c:BkToCstmrStmt>
</c:Document>
