//! Finds and sends the forms of the open page.

use super::{Browser, between};

/// Returns the ID of the first form on the page whose ID starts with this.
pub fn form(browser: &Browser, kind: &str) -> String {
    format!(
        "{kind}{}",
        between(&browser.html, &format!("id=\"form-{kind}"), "\"")
    )
}

pub async fn upload<'b>(
    browser: &'b mut Browser,
    fields: &[(&str, &str)],
    content: &str,
) -> &'b mut Browser {
    let csrf = browser.cookies["folkmoot-csrf"].clone();
    browser
        .upload(
            &[&[("csrf", csrf.as_str())], fields].concat(),
            "scan.csv",
            content,
        )
        .await
}
