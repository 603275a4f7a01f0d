//! `folkmoot books bank-details`.

use folkmoot_protocol::site::BankDetails;

use crate::output::Report;
use crate::signing::web_app::{WebApp, read_json};
use crate::{CliError, display};

pub async fn run(
    app: &WebApp,
    group: &str,
    details: Option<&str>,
    keep: bool,
) -> Result<BankDetails, CliError> {
    let page = format!("/groups/{group}/bank-details");
    if keep {
        app.submit(&page, &[("form", "keep-bank-details")], None)
            .await?;
    }
    if let Some(details) = details.map(str::trim) {
        let next = app
            .submit(
                &page,
                &[("form", "review"), ("bank-details", details)],
                None,
            )
            .await?;
        let text: String = read_json(app.get(&format!("{next}?format=json")).await?).await?;
        let is_expected = text.split_once("\n\n").is_some_and(|(head, body)| {
            head.starts_with("Folkmoot bank details\n") && head.contains(group) && body == details
        });
        if !is_expected {
            return Err(CliError::refused(format!(
                "the site asked you to sign something other than these bank details: {text:?}"
            )));
        }
        let signature = app.sign(&text).await?;
        if app
            .submit(
                &next,
                &[("form", "sign"), ("signature", signature.as_str())],
                None,
            )
            .await?
            == next
        {
            return Err(CliError::refused(format!(
                "your membership needs more signatures: add them on the site's page {next:?}"
            )));
        }
    }
    read_json(app.get(&format!("{page}?format=json")).await?).await
}

impl Report for BankDetails {
    fn words(&self) -> String {
        let current = self.current.as_deref().filter(|text| !text.is_empty());
        let current = format!("Your bank details: {}", current.unwrap_or("none"));
        match self.changes_at {
            Some(at) => format!(
                "{current}\nFrom {}: {}\nTo cancel this change, use --keep.",
                display::instant(at),
                self.announced
            ),
            None => current,
        }
    }
}
