//! Federations with each level on a site of its own.

use folkmoot_group::charter::Basis;
use folkmoot_group::msg::Origin;
use folkmoot_proxy::msg::{Stage, Subject};
use folkmoot_proxy::statement::Refusal;
use folkmoot_proxy::terms::LinkKind;
use folkmoot_rules::{Rule, Seconds};

use crate::sites::{End, pair, refusal, rules, site, sync, terms};
use crate::world::{Group, Person, actions};

struct Level {
    group: Group,
    /// Outweighs the member group, and so decides alone.
    chair: Person,
    period: Seconds,
}

impl Level {
    fn new(number: u32) -> Self {
        let world =
            site(&format!("site-{number}"), 100 + u64::from(number) * 777, 0).without_dumps();
        let chair = world.cosmos("chair");
        let name = format!("Level {number}");
        let period = Seconds::days(2 * number + 3);
        let charter = rules(&name)
            .decides(Rule::majority(), period)
            .upstream(Rule::majority(), period)
            .weighting(Basis::Fixed, None);
        let founding = world.group(&name).charter(&charter);
        Self {
            group: founding.seats([chair.seat_weighing(9)]).found(),
            chair,
            period,
        }
    }

    /// Creates the proxies for a link in which `member` promises to answer within `period`.
    fn pairs_with(&self, member: &Self, period: Seconds) -> (End, End) {
        let mut terms = terms(LinkKind::Membership, &self.group, &member.group);
        terms.period = period;
        pair(&terms, &self.group, &member.group)
    }

    fn admits(&self, member: &Self) -> (End, End) {
        let (upper, lower) = self.pairs_with(member, member.period);
        let admission = actions::admit(upper.proxy.seat_spec(member.period));
        self.group.decides(&[&self.chair], "Admit", vec![admission]);
        let joining = actions::join(&lower.proxy, member.period);
        member
            .group
            .decides(&[&member.chair], "Join", vec![joining]);
        sync(&upper, &lower);
        assert_eq!([upper.link().stage, lower.link().stage], [Stage::Linked; 2]);
        (upper, lower)
    }
}

/// Returns the levels from the bottom, and the link below each of them but the first.
fn federation(count: u32) -> (Vec<Level>, Vec<(End, End)>) {
    let levels: Vec<_> = (0..count).map(Level::new).collect();
    let links: Vec<_> = levels
        .windows(2)
        .map(|two| two[1].admits(&two[0]))
        .collect();
    let worlds = levels.iter().map(|level| level.group.world());
    let latest = worlds.clone().map(|world| world.now()).max().unwrap();
    for world in worlds {
        world.advance(Seconds(latest + 1 - world.now()));
    }
    (levels, links)
}

#[test]
fn a_mirror_request_passes_down_eight_sites_and_the_ninth_refuses_it() {
    let (levels, links) = federation(10);
    let top = &levels[9];
    let mut asked = top.chair.proposes(&top.group, "From the top", vec![]);
    for (expected, (upper, lower)) in (1..=8).zip(links.iter().rev()) {
        asked.fan_out().ok();
        sync(upper, lower);
        asked = lower.group.newest();
        let origin = asked.view().origin;
        assert!(
            matches!(origin, Origin::Mirror { depth, .. } if depth == expected),
            "level {expected}: {origin:?}"
        );
    }
    let (upper, lower) = &links[0];
    asked.fan_out().ok();
    sync(upper, lower);
    let answer = upper.answer_to(Subject::Question(asked.id)).unwrap();
    assert_eq!(refusal(&answer), Some(Refusal::ByGroup));
    assert!(
        format!("{answer:?}").contains("link.too_deep limit=8 depth=9"),
        "{answer:?}"
    );
    assert_eq!(lower.group.newest().view().title, "Join");
    // The eighth level doesn't wait for that vote.
    assert_eq!(asked.weights(), [0, 0, 0, 1]);
}

#[test]
fn no_lead_time_lets_groups_on_several_sites_form_a_cycle() {
    let (levels, _) = federation(4);
    let bottom = &levels[0];

    // An honest lead time doesn't fit in the lowest group's votes.
    let top = &levels[3];
    let (upper, _) = bottom.pairs_with(top, top.period);
    let admission = actions::admit(upper.proxy.seat_spec(top.period));
    bottom.group.can_not_do(
        &[&bottom.chair],
        vec![admission],
        "3 d < internal 9 d + relay buffer 1 d",
    );

    // A lead time that fits is more than the higher group can promise.
    let middle = &levels[2];
    let short = Seconds::days(1);
    let (upper, lower) = bottom.pairs_with(middle, short);
    let admission = actions::admit(upper.proxy.seat_spec(short));
    bottom
        .group
        .decides(&[&bottom.chair], "Admit", vec![admission]);
    sync(&upper, &lower);
    middle.group.can_not_do(
        &[&middle.chair],
        vec![actions::join(&lower.proxy, short)],
        "shorter than this group needs",
    );
    sync(&upper, &lower);
    assert_eq!(upper.link().stage, Stage::Offered);
    assert_eq!(bottom.group.view().electorate.seats, 1);
}
