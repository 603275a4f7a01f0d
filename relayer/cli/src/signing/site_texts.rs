//! Reads private names and texts from a group's site, for any command that prints them.

use std::collections::BTreeSet;

use folkmoot_protocol::site_api::texts::{MAX_REFERENCES, READ, References};
use folkmoot_rules::ProposalId;
use folkmoot_services::groups::routes::PROPOSAL;
use folkmoot_services::groups::types::ProposalDetails;

use super::site_login::{SiteLogin, SiteSession, in_time, on_own_thread};
use super::web_app::WebApp;
use crate::CliError;
use crate::argv::CommandLine;
use crate::private_texts::{self, Demand, Source, Texts};

struct SiteTexts {
    login: SiteLogin,
    demand: Demand,
    /// The session lasts until the command ends.
    session: Option<SiteSession>,
}

/// Lets the command's output show private texts. Nothing is read until a reference is printed.
pub fn start(line: &CommandLine<'_>) {
    let login = SiteLogin::of(line);
    let is_scripted = login.has_token() && !line.has_option("key");
    let demand = if line.is_set("show_private") || is_scripted {
        Demand::Required
    } else {
        Demand::IfPossible
    };
    let source = SiteTexts {
        login,
        demand,
        session: None,
    };
    private_texts::start(Box::new(source), demand);
}

impl SiteTexts {
    fn connect(&self) -> Result<SiteSession, CliError> {
        let address = self.login.address.as_deref().ok_or_else(|| {
            CliError::refused(
                "private texts are on the group's site: set FOLKMOOT_RELAYER to its address",
            )
        })?;
        match self.demand {
            Demand::Required => self.login.open(address),
            Demand::IfPossible => self.login.open_unattended(address),
        }
    }

    fn read_blocking(
        &mut self,
        groups: &[String],
        references: BTreeSet<String>,
    ) -> Result<Texts, CliError> {
        let session = self.session.take().map_or_else(|| self.connect(), Ok)?;
        let SiteSession { runtime, app } = self.session.insert(session);
        let mut texts = Texts::new();
        let references: Vec<_> = references.into_iter().collect();
        for chunk in references.chunks(MAX_REFERENCES) {
            let request = References {
                references: chunk.iter().cloned().collect(),
            };
            texts.extend(runtime.block_on(in_time(read_in_any(app, groups, &request)))?);
        }
        Ok(texts)
    }
}

/// Any group that the caller may read gives access to the texts of all such groups.
async fn read_in_any(
    app: &WebApp,
    groups: &[String],
    request: &References,
) -> Result<Texts, CliError> {
    let mut result = Ok(Texts::new());
    for group in groups {
        result = app
            .call(&READ, &[group], request)
            .await
            .map(|read| read.texts);
        if result.is_ok() {
            break;
        }
    }
    result
}

impl Source for SiteTexts {
    fn read(&mut self, groups: &[String], references: BTreeSet<String>) -> Result<Texts, CliError> {
        on_own_thread(|| self.read_blocking(groups, references))
    }

    fn proposal(&mut self, group: &str, number: ProposalId) -> Option<ProposalDetails> {
        let details = on_own_thread(|| {
            let session = self.session.take().map_or_else(|| self.connect(), Ok)?;
            let SiteSession { runtime, app } = self.session.insert(session);
            runtime.block_on(in_time(app.call(
                &PROPOSAL,
                &[group, &number.to_string()],
                &(),
            )))
        });
        details.ok()
    }
}

impl Drop for SiteTexts {
    fn drop(&mut self) {
        if let Some(session) = self.session.take() {
            session.close();
        }
    }
}
