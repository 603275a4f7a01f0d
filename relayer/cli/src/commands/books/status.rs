//! `folkmoot books status`, `mark-paid` and `import`, which use the records on the group's site.

use std::path::Path;

use folkmoot_protocol::site::BooksStatus;

use crate::CliError;
use crate::output::{Report, indent};
use crate::signing::web_app::{WebApp, read_json};

pub fn page(group: &str) -> String {
    format!("/groups/{group}/books")
}

pub async fn read(app: &WebApp, group: &str) -> Result<BooksStatus, CliError> {
    read_json(app.get(&format!("{}?format=json", page(group))).await?).await
}

pub async fn mark_paid(
    app: &WebApp,
    group: &str,
    id: &str,
    reference: &str,
) -> Result<BooksStatus, CliError> {
    if !read(app, group)
        .await?
        .to_pay
        .iter()
        .any(|one| one.id == id)
    {
        return Err(CliError::refused(format!(
            "no payment {id:?} is waiting: `folkmoot books status` lists the payments to make"
        )));
    }
    let form = format!("mark-paid{id}");
    app.submit(
        &page(group),
        &[("form", form.as_str()), ("bank-reference", reference)],
        None,
    )
    .await?;
    read(app, group).await
}

pub async fn import(app: &WebApp, group: &str, file: &Path) -> Result<BooksStatus, CliError> {
    app.submit(&page(group), &[("form", "import-statement")], Some(file))
        .await?;
    read(app, group).await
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
