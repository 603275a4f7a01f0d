//! Reads ISO 20022's CAMT.053 statements in any version, and the reports and notifications that share their entries.

use jiff::civil::Date;
use roxmltree::Node;

use super::accounts::{Part, checked_date};
use super::context::{Books, sum};
use super::money::exact;
use super::outcome::{LeftOut, ReadError, Reason, Transaction};
use crate::xml::{self, attribute, children, find, text};

pub(crate) fn is_camt(text: &str) -> bool {
    text.trim_start().starts_with('<') && text.contains("BkToCstmr")
}

struct Parser<'a> {
    books: Books<'a>,
    /// The position of each line break.
    breaks: Vec<usize>,
}

pub fn parse(file: &str, books: Books<'_>) -> Result<Vec<Part>, ReadError> {
    let trimmed = file.trim_start();
    let document = xml::parse(trimmed).map_err(|line| ReadError::Damaged { line })?;
    let parser = Parser {
        books,
        breaks: trimmed.match_indices('\n').map(|(at, _)| at).collect(),
    };
    let is_statement =
        |node: &Node<'_, '_>| matches!(node.tag_name().name(), "Stmt" | "Rpt" | "Ntfctn");
    let statements = document.descendants().filter(is_statement);
    statements.map(|node| parser.statement(node)).collect()
}

fn date(text: &str) -> Option<Date> {
    text.get(..10)?.parse().ok()
}

impl Parser<'_> {
    fn line(&self, node: Node<'_, '_>) -> usize {
        self.breaks.partition_point(|at| *at < node.range().start) + 1
    }

    fn statement(&self, node: Node<'_, '_>) -> Result<Part, ReadError> {
        let day = |path| text(node, &[path]).and_then(date);
        let mut part = Part {
            account: text(node, &["Acct/Id/IBAN", "Acct/Id/Othr/Id"])
                .unwrap_or_default()
                .to_owned(),
            first_day: day("FrToDt/FrDtTm"),
            last_day: day("FrToDt/ToDtTm"),
            ..Part::default()
        };
        part.note_currency(text(node, &["Acct/Ccy"]).unwrap_or_default(), self.books);
        for balance in children(node, "Bal") {
            let day = text(balance, &["Dt/Dt", "Dt/DtTm"]).and_then(date);
            match text(balance, &["Tp/CdOrPrtry/Cd", "Tp/Cd"]) {
                Some("OPBD" | "PRCD") if part.opening.is_none() => {
                    part.opening = Some((self.line(balance), self.amount(balance, &mut part)?));
                }
                Some("CLBD") => {
                    part.closing = Some((self.line(balance), self.amount(balance, &mut part)?));
                    part.last_day = part.last_day.or(day);
                }
                _ => {}
            }
        }
        for entry in children(node, "Ntry") {
            self.entry(entry, &mut part)?;
        }
        Ok(part)
    }

    /// Reads the signed amount of a balance or an entry. A reversal's indicator already gives its own direction.
    fn amount(&self, node: Node<'_, '_>, part: &mut Part) -> Result<i64, ReadError> {
        let line = self.line(node);
        let amount = find(node, "Amt").ok_or(ReadError::Damaged { line })?;
        part.note_currency(attribute(amount, "Ccy").unwrap_or_default(), self.books);
        let size = part.amount(line, amount.text().unwrap_or_default().trim(), self.books)?;
        match text(node, &["CdtDbtInd"]) {
            Some("CRDT") if size >= 0 => Ok(size),
            Some("DBIT") => Ok(-size.abs()),
            _ => Err(ReadError::Damaged { line }),
        }
    }

    fn entry(&self, entry: Node<'_, '_>, part: &mut Part) -> Result<(), ReadError> {
        let line = self.line(entry);
        let remark = text(entry, &["AddtlNtryInf"]).unwrap_or_default();
        if text(entry, &["Sts/Cd", "Sts"]).is_some_and(|status| status != "BOOK") {
            let summary = [remark, text(entry, &["Amt"]).unwrap_or_default()].join(" ");
            part.left_out
                .push(LeftOut::new(line, Reason::NotBooked, &summary));
            return Ok(());
        }
        let amount = self.amount(entry, part)?;
        let written = text(
            entry,
            &["BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm"],
        );
        let written = written.unwrap_or_default();
        let day = checked_date(date(written), line, written, self.books)?;
        let details: Vec<_> = children(entry, "NtryDtls")
            .flat_map(|all| children(all, "TxDtls"))
            .collect();
        let shares = details.iter().map(|detail| self.share(*detail, amount));
        match shares.collect::<Option<Vec<i64>>>() {
            // A bank may book a day's dues as one entry.
            Some(shares) if shares.len() > 1 && sum(shares.iter().copied()) == amount => {
                let parts = details.iter().zip(shares);
                let transactions =
                    parts.map(|(detail, share)| transaction(day, share, Some(*detail), remark));
                part.transactions.extend(transactions);
            }
            _ => {
                let only = details.first().copied().filter(|_| details.len() == 1);
                part.transactions
                    .push(transaction(day, amount, only, remark));
            }
        }
        Ok(())
    }

    /// Returns one payment's part of an entry.
    fn share(&self, detail: Node<'_, '_>, whole: i64) -> Option<i64> {
        let size = exact(text(detail, &["Amt", "AmtDtls/TxAmt/Amt"])?, self.books)?;
        Some(match text(detail, &["CdtDbtInd"]) {
            Some("CRDT") => size,
            Some(_) => -size,
            None => size * whole.signum(),
        })
    }
}

fn transaction(day: Date, amount: i64, detail: Option<Node<'_, '_>>, remark: &str) -> Transaction {
    let Some(detail) = detail else {
        return Transaction::new(day, amount, "", &[remark]);
    };
    let party = other_party(detail, amount);
    let remittance = children(detail, "RmtInf").flat_map(|all| all.descendants());
    let is_text =
        |node: &Node<'_, '_>| matches!(node.tag_name().name(), "Ustrd" | "Ref" | "AddtlRmtInf");
    let mut texts: Vec<_> = remittance
        .filter(is_text)
        .filter_map(|node| node.text())
        .collect();
    if texts.is_empty() {
        texts.extend(text(detail, &["AddtlTxInf"]));
        texts.push(remark);
    }
    Transaction::new(day, amount, party.unwrap_or_default(), &texts)
        .with_reference(text(detail, &["Refs/EndToEndId"]).unwrap_or_default())
}

/// A returned payment keeps the parties of the original, unless the bank shows that it has swapped them.
fn other_party<'a>(detail: Node<'a, '_>, amount: i64) -> Option<&'a str> {
    let parties = find(detail, "RltdPties")?;
    let above = |path| detail.ancestors().find_map(|node| text(node, &[path]));
    let name = |side| text(find(parties, side)?, &["Nm", "Pty/Nm"]);
    let (usual, original, account) = if amount > 0 {
        ("Dbtr", "Cdtr", "CdtrAcct/Id/IBAN")
    } else {
        ("Cdtr", "Dbtr", "DbtrAcct/Id/IBAN")
    };
    let entry = detail.parent()?.parent()?;
    let is_return =
        find(detail, "RtrInf").is_some() || matches!(text(entry, &["RvslInd"]), Some("true" | "1"));
    let is_swapped = || {
        text(parties, &[account]).is_some_and(|iban| above("Acct/Id/IBAN") == Some(iban))
            || name(original).is_none_or(|name| above("Acct/Ownr/Nm") == Some(name))
    };
    name(if is_return && !is_swapped() {
        original
    } else {
        usual
    })
}
