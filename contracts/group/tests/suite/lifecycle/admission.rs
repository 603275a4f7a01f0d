//! Admission conditions. Anybody can check a group against them, and they don't restrict decisions.

use folkmoot_group::charter::{Admission, RequiredDocument};
use folkmoot_group::document::DocumentKind;
use folkmoot_group::msg::*;
use folkmoot_rules::{Rule, Seconds};

use super::{LEAD, union_charter};
use crate::world::{Group, Person, World, actions, charter, checksum};

fn asks(group: &Group, of: &str) -> AdmissionView {
    group.ask(&QueryMsg::Admission { group: of.into() })
}

/// A federation that requires two documents and a lead time of at most three days.
fn federation() -> (World, Person, Group) {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let document = |kind, text: &[u8]| RequiredDocument {
        kind,
        sha256: checksum(text),
    };
    let rules = union_charter().with(|charter| {
        charter.admission = Some(Admission {
            documents: vec![
                document(DocumentKind::Requirements, b"The requirements"),
                document(DocumentKind::Other("open books".into()), b"Open books"),
            ],
            max_lead_time: Some(LEAD),
            note: "Visit us first.".into(),
        });
    });
    let federation = world
        .group("Federation")
        .people([&ann])
        .charter(&rules)
        .found();
    (world, ann, federation)
}

#[test]
fn admission_conditions_are_reported_but_not_enforced() {
    let (world, ann, federation) = federation();
    let slow = charter().upstream(Rule::majority(), Seconds::days(4));
    let cell = world.group("Cell").people([&ann]).charter(&slow).found();
    let address = cell.address.as_str();
    let before = asks(&federation, address);
    assert!(!before.met);
    assert_eq!(before.note, "Visit us first.");
    let met: Vec<bool> = before.conditions.iter().map(|one| one.met).collect();
    assert_eq!(met, [true, false, false, false]);
    assert_eq!(before.conditions[3].found.as_deref(), Some("4 d"));
    // The members can admit the group anyway.
    let admit = vec![actions::admit(cell.seat_spec(LEAD))];
    federation.decides(&[&ann], "All the same", admit);
    // The group then meets the conditions one by one.
    let adopt = |kind, title: &str| vec![actions::adopt(kind, title)];
    let books = || DocumentKind::Other("open books".into());
    cell.decides(
        &[&ann],
        "Requirements",
        adopt(DocumentKind::Requirements, "The requirements"),
    );
    cell.decides(&[&ann], "Books", adopt(books(), "Half open books"));
    let half = asks(&federation, address);
    assert!(half.conditions[1].met && half.conditions[1].found.is_none());
    let found = half.conditions[2].found.as_deref();
    assert_eq!(found, Some(checksum(b"Half open books").to_hex().as_str()));
    cell.decides(&[&ann], "Open books", adopt(books(), "Open books"));
    let faster = charter().upstream(Rule::majority(), LEAD);
    cell.decides(&[&ann], "Faster", vec![actions::amend(1, faster.spec())]);
    assert!(asks(&federation, address).met);
}

/// The answers of an untrusted contract are ignored.
#[test]
fn a_contract_that_imitates_a_group_meets_no_admission_condition() {
    let (world, _, federation) = federation();
    let puppet = world.puppet("a look-alike");
    let told = asks(&federation, puppet.as_str());
    assert!(told.conditions.iter().all(|condition| !condition.met));
    let nobody = asks(&federation, world.account("nobody").as_str());
    assert_eq!(
        nobody.conditions[0].found.as_deref(),
        Some(format!("link.not_a_contract address=\"{}\"", nobody.group).as_str())
    );
}

/// With no conditions, only the code is checked, as it is for every link.
#[test]
fn the_admission_query_checks_the_code_even_without_conditions() {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let [one, other] = ["One", "Other"].map(|name| world.group(name).people([&ann]).found());
    let view = asks(&one, other.address.as_str());
    assert!(view.met);
    assert_eq!(view.conditions.len(), 1);
}

#[test]
fn malformed_conditions_are_refused() {
    let (world, ann, _) = federation();
    let found = |admission: Admission| {
        let rules = charter().with(|charter| charter.admission = Some(admission));
        world
            .group("Federation")
            .people([&ann])
            .charter(&rules)
            .try_found()
            .1
    };
    let document = |kind, bytes: usize| RequiredDocument {
        kind,
        sha256: vec![1; bytes].into(),
    };
    let with = |documents| Admission {
        documents,
        ..Admission::default()
    };
    let purpose = || document(DocumentKind::Purpose, 32);
    found(with(vec![purpose(); 21])).refused("at most 20 documents of the admission, not 21");
    found(with(vec![document(DocumentKind::Purpose, 31)])).refused("has 32 bytes, not 31");
    found(with(vec![document(DocumentKind::Other(String::new()), 32)])).refused("not 0");
    found(Admission {
        note: "x".repeat(1_001),
        ..Admission::default()
    })
    .refused("at most 1000 bytes, not 1001");
    found(with(vec![purpose(); 20])).ok();
}
