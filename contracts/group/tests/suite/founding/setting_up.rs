//! The limits on a founder's settings.

use folkmoot_api::meetings::{MeetingRules, MeetingsView};
use folkmoot_group::action::{Action, ActionKind};
use folkmoot_group::charter::{Covers, ElectorateKind, GUARDIAN_ROLE};
use folkmoot_group::document::{DocumentKind, DocumentSpec};
use folkmoot_group::invitation::MEMBERSHIP_ROLE;
use folkmoot_group::msg::{DocumentView, QueryMsg};
use folkmoot_presets::{Preset, Setting, officers};
use folkmoot_rules::Rule;

use super::*;
use crate::world::actions;

fn document(kind: DocumentKind) -> DocumentSpec {
    match actions::adopt(kind, "Bread for all") {
        Action::AdoptDocument(document) => *document,
        other => panic!("{other:?} has no document"),
    }
}

#[test]
fn every_type_of_group_starts_with_its_purpose_meeting_rule_and_chair() {
    for preset in Preset::all() {
        let mut charter = preset.charter(&Setting::default());
        officers::add_offices(&mut charter, officers::Offices::default());
        let mut settings = officers::set_up(&charter);
        settings.purpose = Some(document(DocumentKind::Purpose));
        settings.officers = vec![Officer::new(CHAIR, Seat(SeatId(1)), None)];
        let group = NewGroup::begin(charter, 0).found(settings).group;

        let meetings: MeetingsView = group.ask(&QueryMsg::Meetings {});
        assert_eq!(meetings.rules, Some(officers::meeting_rules()));
        let purpose: DocumentView = group.ask(&QueryMsg::Document {
            kind: DocumentKind::Purpose,
            version: None,
        });
        assert_eq!(purpose.proposal.0, 0);
        assert_eq!(
            group.holders(CHAIR),
            [1],
            "a sole member needs no confirmation"
        );
        assert_eq!(group.view().proposals, 0);
    }
}

#[test]
fn only_the_founder_sets_a_group_up_and_only_once_before_it_is_founded() {
    let new = NewGroup::begin(rules().spec(), 2);
    let stranger = new.coop.world.cosmos("Stranger");
    stranger
        .sends(&new.coop.group, &ExecuteMsg::from(two_officers()))
        .refused("only the founder");
    new.founder_sends(SetUp::default()).ok();
    new.founder_sends(two_officers()).refused("set up once");

    let founded = NewGroup::begin(rules().spec(), 2);
    founded.founder_sends(ExecuteMsg::Found {}).ok();
    founded
        .founder_sends(two_officers())
        .refused("founded already");
}

#[test]
fn a_founder_cannot_fill_an_unlimited_role() {
    let payments = Covers::Kinds(vec![ActionKind::Spend]);
    let charter = rules()
        .role(office(MEMBERSHIP_ROLE))
        .role(office(GUARDIAN_ROLE))
        .procedure("payments", payments, Rule::majority(), FORTNIGHT)
        .electorate("payments", ElectorateKind::Role(BOARD.into()));
    let new = NewGroup::begin(charter.spec(), 2);
    for role in [MEMBERSHIP_ROLE, GUARDIAN_ROLE, BOARD] {
        new.founder_sends(naming([Officer::new(role, Invited(0), None)]))
            .refused("unlimited powers");
    }
}

#[test]
fn invalid_settings_are_refused() {
    let new = NewGroup::begin(rules().spec(), 2);
    let now = new.coop.world.now();
    let chair = |person, until| Officer::new(CHAIR, person, until);
    let director = Officer::new(BOARD, Invited(0), None);
    for (officers, reason) in [
        (
            vec![Officer::new("Chair", Invited(0), None)],
            "no role 'Chair'",
        ),
        (vec![chair(Invited(2), None)], "isn't invited"),
        (vec![chair(Seat(SeatId(2)), None)], "no seat 2"),
        (vec![chair(Invited(0), Some(now))], "in the future"),
        (
            vec![chair(Invited(0), Some(Seconds::days(366).after(now)))],
            "one full term",
        ),
        (
            vec![chair(Invited(0), None), chair(Invited(1), None)],
            "no free place",
        ),
        (vec![director.clone(); 2], "twice"),
        (vec![director; 41], "at most 40"),
    ] {
        new.founder_sends(naming(officers)).refused(reason);
    }
    let refuses = |change: fn(&mut SetUp), reason| {
        let mut settings = SetUp::default();
        change(&mut settings);
        new.founder_sends(settings).refused(reason);
    };
    refuses(|settings| settings.voters = Some(0), "founding voters");
    refuses(
        |settings| settings.purpose = Some(document(DocumentKind::Requirements)),
        "its purpose",
    );
    refuses(
        |settings| settings.meetings = Some(MeetingRules::new(Seconds(1), FORTNIGHT)),
        "notice",
    );
}
