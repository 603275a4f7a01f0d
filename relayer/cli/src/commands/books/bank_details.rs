//! `folkmoot books bank-details`.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::books::routes::{
    BANK_DETAILS, BANK_DETAILS_FORM, BankDetailsSignature, KEEP_BANK_DETAILS, NewBankDetails,
    OwnBankDetails, SIGN_BANK_DETAILS,
};

use crate::output::Report;
use crate::signing::web_app::WebApp;
use crate::{CliError, display};

pub async fn run(
    app: &WebApp,
    group: &str,
    details: Option<&str>,
    keep: bool,
) -> Result<OwnBankDetails, CliError> {
    if keep {
        app.call(&KEEP_BANK_DETAILS, &[group], &Done {}).await?;
    }
    if let Some(details) = details
        && let Some(page) = change(app, group, details.trim()).await?
    {
        return Err(CliError::refused(format!(
            "your membership needs more signatures: add them on the site's page {page:?}"
        )));
    }
    app.call(&BANK_DETAILS, &[group], &()).await
}

/// Signs new details. Returns the page on which the member's other keys must sign, if any must.
async fn change(app: &WebApp, group: &str, details: &str) -> Result<Option<String>, CliError> {
    let new = NewBankDetails {
        details: details.to_owned(),
    };
    let form = app.call(&BANK_DETAILS_FORM, &[group], &new).await?;
    check_message(&form.text, group, details)?;
    let signed = BankDetailsSignature {
        signature: app.sign(&form.text).await?.into(),
        request: form.request,
    };
    let progress = app.call(&SIGN_BANK_DETAILS, &[group], &signed).await?;
    Ok((progress.missing > 0).then(|| format!("/sign/{}", signed.request)))
}

fn check_message(text: &str, group: &str, details: &str) -> Result<(), CliError> {
    let is_expected = text.split_once("\n\n").is_some_and(|(head, body)| {
        head.starts_with("Folkmoot bank details\n") && head.contains(group) && body == details
    });
    if !is_expected {
        return Err(CliError::refused(format!(
            "the site asked you to sign something other than these bank details: {text:?}"
        )));
    }
    Ok(())
}

impl Report for OwnBankDetails {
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
