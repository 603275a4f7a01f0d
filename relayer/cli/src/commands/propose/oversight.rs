//! The options of `folkmoot propose` that concern oversight groups (houses).

use clap::Args;
use folkmoot_api::action::{Action, Ground};
use folkmoot_presets::House;
use folkmoot_rules::ProposalId;

use crate::parse;

/// What is done about houses, in this order.
#[derive(Args, Debug)]
#[command(next_help_heading = "Actions")]
pub struct HouseArgs {
    /// Ask a group to oversee this one, with the given response time for each decision
    #[arg(long, value_name = "GROUP@DURATION", value_parser = parse::house)]
    appoint_house: Vec<House>,
    /// Withdraw a request for oversight, or dismiss an oversight group that has no voting members left
    #[arg(long, value_name = "GROUP", value_parser = parse::address)]
    dismiss_house: Vec<String>,
    /// Agree to oversee a group, and to respond within the given time
    #[arg(long, value_name = "GROUP@DURATION", value_parser = parse::house)]
    become_house: Vec<House>,
    /// Stop overseeing a group
    #[arg(long, value_name = "GROUP", value_parser = parse::address)]
    end_review: Vec<String>,
    /// As an oversight group, veto a decision under review. Must be the proposal's only action
    #[arg(long, value_name = "GROUP:PROPOSAL", value_parser = parse::proposal_of, requires = "ground")]
    veto: Option<(String, ProposalId)>,
    /// The ground for the veto: misaligned-with-purpose, breach-of-agreement or capture-or-malice
    #[arg(long, value_name = "GROUND", value_parser = parse::ground, requires = "veto")]
    ground: Option<Ground>,
}

impl HouseArgs {
    /// Converts the options to the contract's actions.
    pub fn actions(self) -> impl Iterator<Item = Action> {
        let appoint = self.appoint_house.into_iter().map(|house| {
            let House {
                address: group,
                response_time,
            } = house;
            Action::AppointHouse {
                group,
                response_time,
            }
        });
        let dismiss = self.dismiss_house.into_iter();
        let dismiss = dismiss.map(|group| Action::DismissHouse { group });
        let agree = self.become_house.into_iter().map(|reviewed| {
            let House {
                address: group,
                response_time,
            } = reviewed;
            Action::BecomeHouse {
                group,
                response_time,
            }
        });
        let end = self.end_review.into_iter();
        let end = end.map(|group| Action::EndReview { group });
        let veto = self.veto.zip(self.ground);
        let veto = veto.map(|((group, proposal), ground)| Action::Veto {
            group,
            proposal,
            ground,
        });
        appoint.chain(dismiss).chain(agree).chain(end).chain(veto)
    }
}
