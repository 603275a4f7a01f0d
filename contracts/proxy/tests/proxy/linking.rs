//! Pairing, offers and admission conditions.

use folkmoot_group::document::DocumentKind;
use folkmoot_group::msg::{HouseView, QueryMsg, UplinkView};
use folkmoot_proxy::msg::{ProxyMsg, ProxyQuery, Stage};
use folkmoot_proxy::terms::{LinkKind, Terms};
use folkmoot_rules::Seconds;

use crate::oversight::Oversight;
use crate::sites::{LEAD, create_proxy, rules, site, sync, terms};
use crate::venture::{Venture, joint_rules};
use crate::world::houses::{appoint_house, become_house, dismiss_house, end_review};
use crate::world::{actions, checksum};

#[test]
fn a_proxy_needs_valid_terms_that_name_it() {
    let found = |name, world: crate::world::World| {
        world
            .group(name)
            .charter(&rules(name))
            .people([&world.cosmos("founder")])
            .found()
    };
    let upper = found("Upper", site("one", 1, 0));
    let lower = found("Lower", site("two", 1, 0));
    let good = terms(LinkKind::Membership, &upper, &lower);
    let refused = |change: fn(&mut Terms), reason| {
        let mut terms = good.clone();
        change(&mut terms);
        assert_ne!(terms.link_id().unwrap(), good.link_id().unwrap());
        create_proxy(&terms, &upper, &lower).refused(reason);
    };
    refused(|terms| terms.upper.proxy.push('x'), "don't name this proxy");
    refused(|terms| terms.upper.chain_id.push('x'), "another chain");
    refused(
        |terms| terms.lower.proxy = terms.upper.proxy.clone(),
        "different addresses",
    );
    refused(|terms| terms.lower.threshold = 0, "at least 1");
    refused(
        |terms| terms.lower.threshold = 3,
        "from 3 to 10 different accounts, not 2",
    );
    refused(
        |terms| terms.lower.accounts[1] = terms.lower.accounts[0].to_uppercase(),
        "different accounts, not 1",
    );
    refused(
        |terms| terms.lower.accounts[1] = "nobody".into(),
        "not an account's address",
    );
    refused(|terms| terms.lower.name.push('\n'), "one line");
}

/// `t` and `h` are offers by the team and the house, capitals withdraw them, and arrows deliver: `>` to the house.
#[test]
fn offers_that_cross_or_are_withdrawn_never_leave_half_a_link() {
    let oversight = Oversight::paired();
    let Oversight {
        house,
        team,
        funder,
        member,
    } = &oversight;
    let backups = [house.world.dump(), team.world.dump()];
    let mut linked = 0;
    for order in [
        "th", "ht", "t>h", "h<t", "thT", "thH", "tTh", "hHt", "th>T", "th<H", "th>H", "ht>T<",
        "t>Th", "h<Ht", "h<tH", "t>hT",
    ] {
        house.roll_back(&backups[0]);
        team.roll_back(&backups[1]);
        for step in order.chars() {
            match step {
                't' => team
                    .group
                    .passes(&[member], "Offer", vec![appoint_house(&team.proxy, LEAD)])
                    .executes(),
                'T' => team
                    .group
                    .passes(&[member], "Withdraw", vec![dismiss_house(&team.proxy)])
                    .executes(),
                'h' => house
                    .group
                    .passes(&[funder], "Offer", vec![become_house(&house.proxy, LEAD)])
                    .executes(),
                'H' => house
                    .group
                    .passes(&[funder], "Withdraw", vec![end_review(&house.proxy)])
                    .executes(),
                '>' => drop(team.push(house)),
                _ => drop(house.push(team)),
            }
        }
        sync(house, team);
        let is_linked =
            |links: Vec<HouseView>| links.iter().any(|link| link.since_height.is_some());
        let sides = [
            is_linked(team.group.houses()),
            is_linked(house.group.reviewed()),
            team.link().stage == Stage::Linked,
            house.link().stage == Stage::Linked,
        ];
        assert_eq!(sides, [!order.contains(['T', 'H']); 4], "{order}");
        linked += usize::from(sides[0]);
    }
    assert_eq!(linked, 4);
}

#[test]
fn an_offer_on_other_terms_fails_at_home_and_a_withdrawn_one_ends_on_both_sites() {
    let venture = Venture::offered(&joint_rules(), |_| {}, |_| None);
    let farm = &venture.farm;
    let farmers = Vec::from_iter(&venture.farmers);
    farm.group.can_not_do(
        &farmers,
        vec![actions::join(&farm.proxy, Seconds::days(4))],
        "differs from the terms",
    );
    venture.farm_decides(vec![actions::join(&farm.proxy, LEAD)]);
    farm.push(&venture.joint);
    assert_eq!(venture.joint.group.view().electorate.seats, 1);
    venture.farm_decides(vec![actions::leave(&farm.proxy)]);
    venture.sync();
    assert!(
        farm.group
            .ask::<Vec<UplinkView>>(&QueryMsg::Uplinks {
                start_after: None,
                limit: None
            })
            .is_empty()
    );
    assert_eq!(venture.joint.group.view().electorate.seats, 0);
}

#[test]
fn a_mirror_request_right_after_linking_opens_in_the_next_block() {
    let venture = Venture::offered(&joint_rules(), |_| {}, |_| None);
    let Venture { joint, farm, .. } = &venture;
    venture.sync();
    venture.bakery_decides(vec![
        actions::join(&joint.group, LEAD),
        folkmoot_group::action::Action::appoint(1),
    ]);
    venture.farm_decides(vec![actions::join(&farm.proxy, LEAD)]);
    farm.push(joint);
    venture.open(venture.payment(1));
    let waiting = joint.waiting_for(farm);
    farm.world.in_one_block(|| {
        farm.deliver(&joint.sign(&waiting[0].statement)).ok();
        farm.deliver(&joint.sign(&waiting[1].statement))
            .refused("in the next one");
    });
    venture.sync();
    assert_eq!(farm.group.newest().view().title, "Pay 1");
}

#[test]
fn a_partner_reports_only_the_documents_that_the_terms_list() {
    let venture = Venture::offered(
        &joint_rules(),
        |terms| terms.documents = vec![DocumentKind::Purpose],
        |_| None,
    );
    let adopt = [DocumentKind::Purpose, DocumentKind::Requirements]
        .map(|kind| actions::adopt(kind, "Food"));
    venture.farm_decides(adopt.to_vec());
    venture.farm.run(&ProxyMsg::Refresh {}).ok();
    venture.sync();
    let document = |kind| {
        venture
            .joint
            .proxy
            .try_ask::<serde_json::Value>(&QueryMsg::Document {
                kind,
                version: None,
            })
    };
    assert_eq!(
        document(DocumentKind::Purpose).unwrap()["sha256"],
        checksum(b"Food").to_hex()
    );
    assert!(document(DocumentKind::Requirements).is_err());
    let group: serde_json::Value = venture.joint.ask(&ProxyQuery::Group {});
    assert_eq!(
        group["lead_time"],
        serde_json::json!(venture.farm.group.view().lead_time)
    );
}
