//! `folkmoot books status`, `mark-paid` and `import`, which use the records on the group's site.

use std::io::Read;
use std::path::Path;

use cosmwasm_std::Binary;
use folkmoot_protocol::site::BooksStatus;
use folkmoot_services::books::routes::{
    FileContent, IMPORT_STATEMENT, MARK_PAID, PaymentMade, STATEMENT, STATUS,
};
use folkmoot_services::books::{StatementView, Status, released_status};
use serde::{Serialize, Serializer};
use serde_json::json;

use super::statement;
use crate::output::{Report, indent};
use crate::signing::web_app::WebApp;
use crate::{CliError, compat, display, private_texts};

/// The largest file that a site accepts, in bytes.
const MAX_UPLOAD: u64 = 2_000_000;

pub struct StatusReport {
    sentences: BooksStatus,
    /// `None` on a site without the REST routes.
    data: Option<Status>,
    /// Set after an import.
    statement: Option<StatementView>,
}

pub async fn read(app: &WebApp, group: &str) -> Result<StatusReport, CliError> {
    let data = app.call_if_supported(&STATUS, &[group], &()).await?;
    let sentences = match &data {
        Some(status) => released_status(display::locale(), status),
        None => compat::books::status(app, group).await?,
    };
    for entry in &sentences.to_confirm {
        private_texts::keep_as_id(&entry.id);
    }
    Ok(StatusReport {
        sentences,
        data,
        statement: None,
    })
}

pub async fn mark_paid(
    app: &WebApp,
    group: &str,
    id: &str,
    reference: &str,
) -> Result<StatusReport, CliError> {
    let waiting = read(app, group).await?.sentences.to_pay;
    if !waiting.iter().any(|payment| payment.id == id) {
        return Err(CliError::refused(format!(
            "no payment {id:?} is waiting: `folkmoot books status` lists the payments to make"
        )));
    }
    let payment = PaymentMade {
        id: id.to_owned(),
        reference: reference.to_owned(),
    };
    if app
        .call_if_supported(&MARK_PAID, &[group], &payment)
        .await?
        .is_none()
    {
        compat::books::mark_paid(app, group, id, reference).await?;
    }
    read(app, group).await
}

pub async fn import(app: &WebApp, group: &str, file: &Path) -> Result<StatusReport, CliError> {
    let statement = FileContent {
        content: read_upload(file)?,
    };
    let imported = app
        .call_if_supported(&IMPORT_STATEMENT, &[group], &statement)
        .await?;
    if imported.is_none() {
        compat::books::import(app, group, file).await?;
    }
    let mut report = read(app, group).await?;
    report.statement = app.call_if_supported(&STATEMENT, &[group], &()).await?;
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

/// Adds the site's data to the sentences. `debts` is taken by sentences, so the debts' data is in `transfers`.
impl Serialize for StatusReport {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Some(data) = &self.data else {
            return self.sentences.serialize(serializer);
        };
        let mut all = json!(data);
        all["transfers"] = json!(data.debts);
        all["debts"] = json!(self.sentences.debts);
        if let Some(statement) = &self.statement {
            all["statement"] = json!(statement);
        }
        let payments = all["to_pay"].as_array_mut().into_iter().flatten();
        for (payment, described) in payments.zip(&self.sentences.to_pay) {
            payment["details"] = json!(described.details);
        }
        all.serialize(serializer)
    }
}

impl Report for StatusReport {
    fn words(&self) -> String {
        let mut lines = vec![self.sentences.words()];
        if let Some(data) = &self.data {
            if let Some(bank) = &data.bank {
                for (label, items) in [
                    ("May be in the books already", &bank.questions),
                    ("Not seen at the bank yet", &bank.unseen),
                ] {
                    lines.extend(
                        items
                            .iter()
                            .map(|item| indent(&format!("{label}: {}", display::line(item)))),
                    );
                }
            }
            lines.extend(self.statement.iter().flat_map(statement::reading));
            for heading in &data.unconfirmed {
                lines.push(format!(
                    "To check in the web app: {}",
                    display::line(heading)
                ));
            }
            for payment in &data.to_return {
                lines.push(format!("To put back: {}", display::line(&payment.heading)));
                lines.push(indent(&format!("ID: {}", payment.id)));
            }
            let debts = data.debts.iter().filter(|debt| debt.step.is_some());
            let handovers = data.handovers.iter().filter(|handover| handover.may_accept);
            let debts = debts.map(|debt| (&debt.money, &debt.payer, &debt.id));
            let handovers =
                handovers.map(|handover| (&handover.money, &handover.from, &handover.id));
            for (money, payer, id) in debts.chain(handovers) {
                let amount = display::locale().money(&money.coin());
                lines.push(format!(
                    "To record once it is transferred: {amount} from {}",
                    display::line(&payer.name)
                ));
                lines.push(indent(&format!("ID: {id}")));
            }
            lines.extend(
                data.share_requests
                    .iter()
                    .map(|request| request.heading.clone()),
            );
        }
        lines.join("\n")
    }
}

impl Report for BooksStatus {
    fn words(&self) -> String {
        let mut lines = Vec::new();
        for (label, items) in [("To confirm", &self.to_confirm), ("To pay", &self.to_pay)] {
            for item in items {
                lines.push(format!("{label}: {}", item.heading));
                lines.extend(item.details.iter().map(|one| indent(one)));
                lines.push(indent(&format!("ID: {}", item.id)));
            }
        }
        if self.to_pay.is_empty() {
            lines.push("No approved payment is waiting.".to_owned());
        }
        lines.extend(self.debts.iter().cloned());
        if let Some(bank) = &self.bank {
            lines.push(bank.summary.clone());
            for (label, items) in [
                ("Income that only the bank shows", &bank.missing),
                ("A payment that only the bank shows", &bank.unexplained),
                ("Only in the books", &bank.absent),
            ] {
                lines.extend(items.iter().map(|one| indent(&format!("{label}: {one}"))));
            }
        }
        lines.join("\n")
    }
}
