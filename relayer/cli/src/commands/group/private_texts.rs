//! `folkmoot group show --private`: completes a report from the chain with the texts that the group's site keeps.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_protocol::site_api::texts::{MAX_REFERENCES, READ, References};
use serde::Serialize;

use crate::CliError;
use crate::display::{self, references};
use crate::output::Report;
use crate::signing::web_app::{SignInArgs, WebApp};

/// In JSON, the report keeps its references.
#[derive(Serialize)]
pub struct WithTexts<'a, R> {
    #[serde(flatten)]
    report: &'a R,
    private_texts: BTreeMap<String, String>,
}

impl<'a, R: Report> WithTexts<'a, R> {
    pub async fn read(report: &'a R, group: &str, sign_in: &SignInArgs) -> Result<Self, CliError> {
        let printed = serde_json::to_string(report).map_err(CliError::Json)? + &report.words();
        let distinct = BTreeSet::from_iter(
            references::find(&printed).map(|(_, reference)| reference.to_owned()),
        );
        let private_texts = WebApp::with(sign_in, async |app| {
            let mut texts = BTreeMap::new();
            for chunk in Vec::from_iter(distinct).chunks(MAX_REFERENCES) {
                let request = References {
                    references: chunk.iter().cloned().collect(),
                };
                texts.extend(app.call(&READ, &[group], &request).await?.texts);
            }
            Ok(texts)
        })
        .await?;
        Ok(Self {
            report,
            private_texts,
        })
    }
}

impl<R: Report> Report for WithTexts<'_, R> {
    fn words(&self) -> String {
        references::replace(&self.report.words(), |reference| {
            display::inline_text(
                self.private_texts
                    .get(reference)
                    .map_or(reference, String::as_str),
            )
        })
    }
}
