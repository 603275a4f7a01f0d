//! `folkmoot books status`, `mark-paid` and `import`, which use the records on the group's site.

use std::io::Read;
use std::path::Path;

use cosmwasm_std::Binary;
use folkmoot_services::books::routes::{
    FileContent, IMPORT_STATEMENT, MARK_PAID, PaymentMade, STATEMENT, STATUS,
};
use folkmoot_services::books::{StatementView, Status};
use folkmoot_words::say;
use serde::{Serialize, Serializer};
use serde_json::json;

use super::statement;
use crate::output::{Report, indent};
use crate::signing::web_app::WebApp;
use crate::{CliError, display, private_texts};

/// The largest file that a site accepts, in bytes.
const MAX_UPLOAD: u64 = 2_000_000;

pub struct StatusReport {
    status: Status,
    /// Set after an import.
    statement: Option<StatementView>,
}

pub async fn read(app: &WebApp, group: &str) -> Result<StatusReport, CliError> {
    let status = app.call(&STATUS, &[group], &()).await?;
    for entry in &status.to_confirm {
        private_texts::keep_as_id(&entry.id);
    }
    Ok(StatusReport {
        status,
        statement: None,
    })
}

pub async fn mark_paid(
    app: &WebApp,
    group: &str,
    id: &str,
    reference: &str,
) -> Result<StatusReport, CliError> {
    let waiting = read(app, group).await?.status.to_pay;
    if !waiting.iter().any(|payment| payment.id == id) {
        return Err(CliError::refused(format!(
            "no payment {id:?} is waiting: `folkmoot books status` lists the payments to make"
        )));
    }
    let payment = PaymentMade {
        id: id.to_owned(),
        reference: reference.to_owned(),
    };
    app.call(&MARK_PAID, &[group], &payment).await?;
    read(app, group).await
}

pub async fn import(app: &WebApp, group: &str, file: &Path) -> Result<StatusReport, CliError> {
    let statement = FileContent {
        content: read_upload(file)?,
    };
    app.call(&IMPORT_STATEMENT, &[group], &statement).await?;
    let mut report = read(app, group).await?;
    report.statement = Some(app.call(&STATEMENT, &[group], &()).await?);
    Ok(report)
}

pub fn read_upload(path: &Path) -> Result<Binary, CliError> {
    let file = std::fs::File::open(path).map_err(CliError::file(path))?;
    let mut content = Vec::new();
    let read = (&file).take(MAX_UPLOAD + 1).read_to_end(&mut content);
    let read = read.map_err(CliError::file(path))? as u64;
    if read > MAX_UPLOAD {
        let bytes = file.metadata().map_or(read, |about| about.len().max(read));
        return Err(CliError::refused(format!(
            "{} has {bytes} bytes, and the limit is {MAX_UPLOAD}",
            path.display()
        )));
    }
    Ok(content.into())
}

/// Prints the site's answer, with its debts under the name of the command that records them.
impl Serialize for StatusReport {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut all = json!(self.status);
        if let Some(debts) = all.as_object_mut().and_then(|all| all.remove("debts")) {
            all["transfers"] = debts;
        }
        if let Some(statement) = &self.statement {
            all["statement"] = json!(statement);
        }
        all.serialize(serializer)
    }
}

impl Report for StatusReport {
    fn words(&self) -> String {
        let status = &self.status;
        let mut lines = entries_and_payments(status);
        lines.extend(debts(status));
        lines.extend(bank_comparison(status));
        lines.extend(self.statement.iter().flat_map(statement::reading));
        for heading in &status.unconfirmed {
            lines.push(format!(
                "To check in the web app: {}",
                display::line(heading)
            ));
        }
        for payment in &status.to_return {
            lines.push(format!("To put back: {}", display::line(&payment.heading)));
            lines.push(indent(&format!("ID: {}", payment.id)));
        }
        lines.extend(transfers_to_record(status));
        let requests = status.share_requests.iter();
        lines.extend(requests.map(|request| request.heading.clone()));
        lines.join("\n")
    }
}

fn entries_and_payments(status: &Status) -> Vec<String> {
    let words = display::locale();
    let mut lines = Vec::new();
    for entry in &status.to_confirm {
        lines.push(format!("To confirm: {}", entry.heading));
        lines.extend(entry.details.iter().map(|detail| indent(detail)));
        lines.push(indent(&format!("ID: {}", entry.id)));
    }
    for payment in &status.to_pay {
        lines.push(format!("To pay: {}", payment.heading));
        lines.push(indent(&words.foreign(&payment.description)));
        if let Some(file) = &payment.receipt {
            let name = words.foreign(&file.name);
            lines.push(indent(&say!(words, "receipt-file", name = name)));
        }
        lines.extend(payment.bank_details.as_deref().map(indent));
        lines.extend(payment.warning.as_deref().map(indent));
        lines.push(indent(&format!("ID: {}", payment.id)));
    }
    if status.to_pay.is_empty() {
        lines.push("No approved payment is waiting.".to_owned());
    }
    lines
}

fn debts(status: &Status) -> Vec<String> {
    let debts = status.debts.iter();
    let debts = debts.filter(|debt| !status.is_listed_to_pay(debt));
    let debts = debts.map(|debt| match &debt.warning {
        Some(warning) => format!("{} {warning}", debt.heading),
        None => debt.heading.clone(),
    });
    let differences = status.differences.iter();
    let differences =
        differences.map(|view| format!("{}. {}", view.heading, view.progress.join(" ")));
    debts.chain(differences).collect()
}

fn bank_comparison(status: &Status) -> Vec<String> {
    let Some(bank) = &status.bank else {
        return Vec::new();
    };
    let mut lines = vec![bank.summary.clone()];
    for (label, items) in [
        ("Income that only the bank shows", &bank.missing),
        ("A payment that only the bank shows", &bank.unexplained),
        ("Only in the books", &bank.absent),
        ("May be in the books already", &bank.questions),
        ("Not seen at the bank yet", &bank.unseen),
    ] {
        for item in items {
            lines.push(indent(&format!("{label}: {}", display::line(item))));
        }
    }
    lines
}

fn transfers_to_record(status: &Status) -> Vec<String> {
    let debts = status.debts.iter().filter(|debt| debt.step.is_some());
    let debts = debts.map(|debt| (&debt.money, &debt.payer, &debt.id));
    let handovers = status
        .handovers
        .iter()
        .filter(|handover| handover.may_accept);
    let handovers = handovers.map(|handover| (&handover.money, &handover.from, &handover.id));
    let mut lines = Vec::new();
    for (money, payer, id) in debts.chain(handovers) {
        let amount = display::locale().money(&money.coin());
        let payer = display::line(&payer.name);
        lines.push(format!(
            "To record once it is transferred: {amount} from {payer}"
        ));
        lines.push(indent(&format!("ID: {id}")));
    }
    lines
}
