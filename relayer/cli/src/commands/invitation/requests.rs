//! `folkmoot invitation requests`, `approve` and `decline`, which work through the site's queue of requests to join.

use clap::Args;
use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_protocol::site::{Applicant, JoinQueue};
use folkmoot_services::invitations::routes::{self, JoinRequestIds, JoinRequestSwitch};

use super::create::{Created, ask_for_approval};
use super::hosted::{NAMES_ARE_PUBLIC, stored};
use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::output::{Report, print_stderr, warn};
use crate::signing::web_app::{SignInArgs, WebApp};
use crate::{CliError, display};

#[derive(Args, Debug)]
pub struct Applicants {
    /// The email addresses, as `invitation requests` prints them
    #[arg(value_name = "EMAIL", required_unless_present = "all")]
    emails: Vec<String>,
    /// Everybody who is waiting, including anybody who has asked since you last looked
    #[arg(long, conflicts_with = "emails")]
    all: bool,
}

impl Applicants {
    async fn find(&self, app: &WebApp, group: &str) -> Result<JoinRequestIds, CliError> {
        let mut waiting = read(app, group).await?.requests;
        let has_email = |one: &Applicant, email: &str| one.email.eq_ignore_ascii_case(email);
        for email in &self.emails {
            if !waiting.iter().any(|one| has_email(one, email)) {
                return Err(CliError::refused(format!(
                    "no request from {email:?} is waiting: `folkmoot invitation requests` lists the requests"
                )));
            }
        }
        if waiting.is_empty() {
            return Err(CliError::refused("no request to join is waiting"));
        }
        waiting.retain(|one| self.all || self.emails.iter().any(|email| has_email(one, email)));
        let ids = waiting.into_iter().map(|applicant| applicant.id);
        Ok(JoinRequestIds { ids: ids.collect() })
    }
}

async fn read(app: &WebApp, group: &str) -> Result<JoinQueue, CliError> {
    let link = app.call(&routes::REQUEST_LINK, &[group], &()).await?;
    if let Some(link) = &link.link {
        crate::local_links::print_warning(link);
    }
    let requests = app.list(&routes::REQUESTS, &[group]).await?;
    Ok(JoinQueue {
        link: link.link,
        requests: requests.into_iter().map(Applicant::from).collect(),
    })
}

/// Returns the queue, after turning the group's link `on` or `off` if asked to.
pub async fn list(app: &WebApp, group: &str, link: Option<&str>) -> Result<JoinQueue, CliError> {
    if let Some(state) = link {
        let switch = JoinRequestSwitch {
            is_on: state == "on",
        };
        app.call(&routes::SWITCH_REQUEST_LINK, &[group], &switch)
            .await?;
    }
    read(app, group).await
}

pub async fn decline(
    app: &WebApp,
    group: &str,
    people: &Applicants,
) -> Result<JoinQueue, CliError> {
    let chosen = people.find(app, group).await?;
    app.call(&routes::DECLINE, &[group], &chosen).await?;
    read(app, group).await
}

pub async fn approve(
    group: &str,
    people: &Applicants,
    sign: &ActingArgs,
) -> Result<Created, CliError> {
    let session = Session::acting(sign).await?;
    let reader = Reader::new(&session.client, group);
    let own = reader.require_seat(&session.address).await?;
    let work = async |app: &WebApp| {
        let chosen = people.find(app, group).await?;
        let mut spec = BatchSpec {
            count: chosen.ids.len().try_into().unwrap_or(u32::MAX),
            inviter: own.seat,
            voting: true,
            list: HexBinary::from([0_u8; 32]),
        };
        if !session.dry_run {
            let stored = stored(app.call(&routes::APPROVE, &[group], &chosen).await?);
            if !stored.hides_names {
                print_stderr(&format!("{}{NAMES_ARE_PUBLIC}", warn("warning: ")));
            }
            // The site can narrow the batch, but never widen it.
            spec.count = spec.count.min(stored.spec.count);
            spec.list = stored.spec.list;
        }
        Ok(spec)
    };
    let spec = WebApp::with(&SignInArgs::from(sign), work).await?;
    let next = format!("folkmoot invitation send {group} BATCH");
    ask_for_approval(&session, group, spec, None, next).await
}

impl Report for JoinQueue {
    fn words(&self) -> String {
        let mut lines = vec![match &self.link {
            Some(link) => format!("People can ask to join at {}", display::line(link)),
            None => "The link for asking to join is turned off.".to_owned(),
        }];
        let count = display::count(self.requests.len() as u64, "request");
        lines.push(format!("{count} waiting."));
        for Applicant { name, email, .. } in &self.requests {
            lines.push(format!(
                "  {}  {}",
                display::line(email),
                display::line(name)
            ));
        }
        lines.join("\n")
    }
}
