//! The decision with which an existing group becomes a federation.

use folkmoot_api::action::Action;
use folkmoot_api::charter::{CharterSpec, ElectorateKind, Proposers};
use folkmoot_api::msg::{ProposalSpec, Standing};
use folkmoot_api::reserved;
use folkmoot_journal::Group;
use folkmoot_presets::officers::{CHAIR, SECRETARY, TREASURER, office};
use folkmoot_protocol::changes::charter_action;
use folkmoot_protocol::reader::Feature;
use folkmoot_words::{Denomination, say};
use sha2::{Digest, Sha256};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::{self, titled};
use crate::links::oversight_rules::rules_to_amend;

/// Refuses a group that can't become a federation. A venture's money belongs to its partners.
pub fn check_can_become(group: &Group) -> Result<(), Error> {
    if group.is_federation() {
        Err(Error::conflict("already-federation"))
    } else if group.joint_books().is_some() || group.budget().is_some() {
        Err(Error::conflict("federation-needs-account"))
    } else if group.has(Feature::ReservedDocuments) {
        Ok(())
    } else {
        Err(Error::conflict("plan-needs-upgrade"))
    }
}

pub(super) fn proposal(
    cx: Context<'_>,
    group: &Group,
    currency: Option<String>,
) -> Result<ProposalSpec, Error> {
    check_can_become(group)?;
    let mut marker = reserved::federation();
    let mut title = say!(cx.words, "federation-title-become", group = group.name());
    if books::denom(cx, group).is_none() {
        let currency = currency.unwrap_or_default().to_uppercase();
        if Denomination::of_books(&folkmoot_api::books::denom(&currency)).is_none() {
            let typed = cx.words.quoted(&currency);
            return Err(Error::invalid("dues-currency-unknown").because(typed));
        }
        title = format!("{title} ({currency})");
        marker.sha256 = Sha256::digest(format!("{currency}\n{}", marker.uri))
            .to_vec()
            .into();
        marker.title = currency;
    }
    let mut actions = vec![Action::AdoptDocument(Box::new(marker))];
    let about = &group.state.about;
    let charter = with_officers_and_delegates(rules_to_amend(group));
    if charter != about.charter.charter {
        actions.push(charter_action(&about.group, &about.charter, charter));
    }
    Ok(titled((title, actions)))
}

/// Lets delegates vote and officers propose, and adds the missing offices. Majorities and periods stay.
fn with_officers_and_delegates(mut charter: CharterSpec) -> CharterSpec {
    for procedure in &mut charter.procedures {
        if procedure.electorate == ElectorateKind::GroupSeats {
            procedure.electorate = ElectorateKind::CoreSeats;
        }
        if procedure.proposers == Proposers::CoreSeats {
            procedure.proposers = Proposers::Standing(Standing::Contributor);
        }
    }
    for name in [CHAIR, SECRETARY, TREASURER] {
        if charter.role(name).is_none() {
            charter.roles.push(office(name));
        }
    }
    charter
}
