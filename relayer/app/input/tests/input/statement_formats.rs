//! Statements in OFX, CAMT.053 and MT940.

use folkmoot_input::WorkbookError;
use folkmoot_input::statement::{Doubt, Outcome, ReadError, Reason};

use super::statements::{USUAL, outcome, question, read, read_with, summary};
use super::workbooks::archive;

const OFX_1: &str = "OFXHEADER:100\nDATA:OFXSGML\n\n<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>EUR\n\
    <BANKACCTFROM><ACCTID>77</BANKACCTFROM><BANKTRANLIST><DTSTART>20260301<DTEND>20260331\n\
    <STMTTRN><TRNTYPE>CREDIT<DTPOSTED>20260317120000.000[-5:EST]<TRNAMT>45,00<NAME>Ida Ross<MEMO>dues &amp; tea</STMTTRN>\n\
    <STMTTRN><TRNTYPE>DEBIT<DTPOSTED>20260318<TRNAMT>-120.000<NAME>Van</STMTTRN>\n\
    </BANKTRANLIST><LEDGERBAL><BALAMT>625.00<DTASOF>20260331</LEDGERBAL></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>";
const OFX_2: &str = "<?xml version=\"1.0\"?><?OFX OFXHEADER=\"200\"?>\n<OFX><CCSTMTRS><CURDEF>EUR</CURDEF><BANKTRANLIST>\n\
    <DTEND>20260331</DTEND><STMTTRN><DTPOSTED>20260318</DTPOSTED><TRNAMT>-120</TRNAMT><NAME>Van</NAME>\n\
    <ORIGCURRENCY><CURSYM>USD</CURSYM></ORIGCURRENCY></STMTTRN>\n\
    <STMTTRN><DTPOSTED>20260317</DTPOSTED><TRNAMT>+45</TRNAMT><NAME>Ida Ross</NAME><MEMO><![CDATA[dues & tea]]></MEMO></STMTTRN>\n\
    </BANKTRANLIST><LEDGERBAL><BALAMT>625</BALAMT><DTASOF>20260331</DTASOF></LEDGERBAL></CCSTMTRS></OFX>";
const CAMT: &str = r#"<?xml version="1.0"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt><Acct><Id><IBAN>77</IBAN></Id></Acct>
<Bal><Tp><CdOrPrtry><Cd>PRCD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">700</Amt><CdtDbtInd>CRDT</CdtDbtInd></Bal>
<Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">625.00</Amt><CdtDbtInd>CRDT</CdtDbtInd></Bal>
<Ntry><Amt Ccy="EUR">45.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>2026-03-17</Dt></BookgDt>
<NtryDtls><TxDtls><Amt>45.00</Amt><RltdPties><Dbtr><Pty><Nm>Ida Ross</Nm></Pty></Dbtr><Cdtr><Nm>Us</Nm></Cdtr></RltdPties>
<RmtInf><Ustrd>dues &amp; tea</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="EUR">120</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><DtTm>2026-03-18T09:00:00</DtTm></BookgDt></Ntry>
<Ntry><Amt Ccy="EUR">5</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>PDNG</Sts></Ntry>
</Stmt></BkToCstmrStmt></Document>"#;
const MT940: &str = "{1:F01BANK}{4:\n:20:A\n:25:77\n:60F:C260316EUR700,\n:61:2603160317CR45,00NTRFNONREF\n\
    :86:166?00GUTSCHRIFT?20SVWZ+dues &?21tea?32Ida\n Ross\n:62F:C260317EUR745,00\n-}\n\
    :20:B\n:25:77\n:60F:C260317EUR745,00\n:61:260318RC120,NTRFNONREF\n:86:/NAME/Van/REMI/hire\n:62F:C260318EUR625,00\n-";

#[test]
fn every_format_gives_the_same_statement() {
    for file in [OFX_1, OFX_2, CAMT, MT940] {
        let reading = read(file.replace('\n', "\r\n"));
        assert_eq!(
            summary(&reading),
            format!("{USUAL}; 70000 to 62500"),
            "{file}"
        );
        let dues = &reading.transactions[0];
        assert_eq!(
            (&*dues.party, &*dues.description),
            ("Ida Ross", "Ida Ross dues & tea")
        );
        let refused = outcome(file, "GBP", &[]).unwrap_err();
        assert_eq!(
            refused,
            ReadError::Currency {
                found: "EUR".to_owned()
            }
        );
    }
    assert_eq!(read(CAMT).left_out[0].reason, Reason::NotBooked);
    assert_eq!(read(MT940).transactions[1].description, "Van hire");
}

#[test]
fn a_file_that_is_cut_short_is_never_read_in_part() {
    let first_day = MT940.find(":20:B").unwrap();
    for file in [OFX_1, OFX_2, CAMT, &MT940[..first_day]] {
        let whole = summary(&read(file));
        for end in (0..file.len()).step_by(3) {
            if let Ok(Outcome::Read(reading)) = outcome(&file[..end], "EUR", &[]) {
                assert_eq!(summary(&reading), whole, "{}", &file[..end]);
            }
        }
    }
}

#[test]
fn missing_entries_and_missing_days_are_refused() {
    for file in [
        CAMT.replace(">120<", ">100<"),
        MT940.replace(":60F:C260317EUR745", ":60F:C260317EUR845"),
    ] {
        let found = outcome(&file, "EUR", &[]);
        assert!(
            matches!(found, Err(ReadError::Unbalanced { .. })),
            "{found:?}"
        );
    }
    let deep = format!("<BkToCstmrStmt>{}", "<a><!--</a>-->".repeat(100_000));
    assert_eq!(
        outcome(deep, "EUR", &[]),
        Err(ReadError::Damaged { line: 1 })
    );
}

#[test]
fn a_batch_of_dues_is_split_and_a_later_balance_is_not_used() {
    let second = "<TxDtls><Amt>15</Amt><RltdPties><Dbtr><Nm>Al Bell</Nm></Dbtr></RltdPties></TxDtls></NtryDtls>";
    let batch = read(
        CAMT.replace("<Amt>45.00", "<Amt>30")
            .replace("</NtryDtls>", second),
    );
    let payers = batch
        .transactions
        .iter()
        .map(|one| (&*one.party, one.amount));
    assert_eq!(
        payers.collect::<Vec<_>>(),
        [("Ida Ross", 3000), ("Al Bell", 1500), ("", -12000)]
    );
    assert_eq!(
        summary(&read(OFX_1.replace("<DTASOF>20260331", "<DTASOF>20260420"))),
        USUAL
    );
}

#[test]
fn several_accounts_and_unsigned_debits_are_asked_about() {
    let file = MT940.replacen(":25:77", ":25:12", 1);
    let mut asked = question(&file);
    let choices = vec!["12".to_owned(), "77".to_owned()];
    assert_eq!(asked.doubt, Doubt::Account { choices });
    asked.layout.account = Some("77".to_owned());
    assert_eq!(
        summary(&read_with(file, "EUR", &[asked.layout])),
        "03-18 -12000; 74500 to 62500"
    );
    let unsigned = question(OFX_1.replace("-120", "120"));
    assert!(matches!(unsigned.doubt, Doubt::Signs { amount: 12000, .. }));
}

#[test]
fn zipped_camt_files_are_one_statement() {
    let april = CAMT
        .replace("-03-", "-04-")
        .replace(">625.00<", ">550<")
        .replace(">700<", ">625<");
    let again = format!("{CAMT}\n");
    let zipped = archive(&[
        ("a.xml", &april),
        ("b.xml", CAMT),
        ("b (1).xml", &again),
        ("__MACOSX/._a.xml", "\0"),
        ("a.pdf", "%PDF-1.4"),
    ]);
    assert_eq!(
        summary(&read(zipped)),
        format!("{USUAL}, 04-17 4500, 04-18 -12000; 70000 to 55000")
    );
    assert_eq!(read(archive(&[("a.sta", MT940)])), read(MT940));

    let refusal = |second: &str| {
        outcome(archive(&[("a.xml", CAMT), ("b.xml", second)]), "EUR", &[]).unwrap_err()
    };
    let after_a_gap = CAMT.replace("-03-", "-05-");
    assert!(matches!(
        refusal(&after_a_gap),
        ReadError::Unbalanced { .. }
    ));
    assert!(matches!(refusal(&april[..400]), ReadError::InArchive { name, .. } if name == "b.xml"));
    for other in ["", MT940, &CAMT.replace("Stmt", "Ntfctn")] {
        assert!(matches!(refusal(other), ReadError::MixedArchive { name } if name == "b.xml"));
    }
    assert_eq!(
        refusal(&" ".repeat(32_000_000)),
        WorkbookError::TooLarge { limit_mb: 32 }.into()
    );
}

#[test]
fn a_reference_outside_the_description_is_kept() {
    for (reference, ending) in [("RF18 5390", "tea Ref. RF18 5390"), ("NOTPROVIDED", "tea")] {
        for file in [
            CAMT.replace(
                "<TxDtls>",
                &format!("<TxDtls><Refs><EndToEndId>{reference}</EndToEndId></Refs>"),
            ),
            MT940.replacen("NONREF", &format!("{reference}//B77\nmore"), 1),
            MT940.replace(
                "166?00GUTSCHRIFT?20SVWZ+dues &?21tea?32",
                &format!("/EREF/{reference}//REMI/dues & tea/NAME/"),
            ),
            OFX_1.replace("<MEMO>", &format!("<REFNUM>{reference}<MEMO>")),
        ] {
            assert_eq!(
                read(&file).transactions[0].description,
                format!("Ida Ross dues & {ending}"),
                "{file}"
            );
        }
    }
}

#[test]
fn a_returned_debit_names_the_member() {
    for parties in [
        "<Dbtr><Nm>Al Bell</Nm></Dbtr><Cdtr><Nm>Us</Nm></Cdtr>",
        "<Dbtr><Nm>Us</Nm></Dbtr><DbtrAcct><Id><IBAN>77</IBAN></Id></DbtrAcct><Cdtr><Nm>Al Bell</Nm></Cdtr>",
    ] {
        let details = format!(
            "</DtTm></BookgDt><NtryDtls><TxDtls><RltdPties>{parties}</RltdPties><RtrInf/></TxDtls></NtryDtls>"
        );
        assert_eq!(
            read(CAMT.replace("</DtTm></BookgDt>", &details)).transactions[1].party,
            "Al Bell"
        );
    }
}

#[test]
fn a_corrected_transaction_counts_once() {
    for (target, action, money_in, reason) in [
        ("A", "REPLACE", 4000, Reason::Corrected),
        ("A", "DELETE", 0, Reason::Corrected),
        ("Z", "REPLACE", 4500, Reason::CorrectsEarlier),
    ] {
        let correction = format!(
            "<STMTTRN><DTPOSTED>20260319<TRNAMT>40<FITID>B<CORRECTFITID>{target}<CORRECTACTION>{action}</STMTTRN></BANKTRANLIST>"
        );
        let reading = read(
            OFX_1
                .replace("<MEMO>", "<FITID>A<MEMO>")
                .replace("</BANKTRANLIST>", &correction),
        );
        assert_eq!(
            (reading.money_in, reading.left_out[0].reason),
            (money_in, reason)
        );
    }
}

#[test]
fn a_notification_under_two_message_ids_counts_once() {
    let [first, second] = ["A", "B"].map(|id| {
        format!(
            "<Document><BkToCstmrDbtCdtNtfctn><GrpHdr><MsgId>{id}</MsgId></GrpHdr><Ntfctn><Ntry>\
             <Amt Ccy=\"EUR\">12</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2025-03-17</Dt></BookgDt>\
             </Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>"
        )
    });
    let zipped = archive(&[("a.xml", &first), ("b.xml", &second)]);
    assert_eq!(read(zipped).transactions.len(), 1);
}
