use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_services::Error;
use folkmoot_services::seal::seal;
use harness::builders::{charter, member};
use harness::world::World;

use crate::site::Site;

#[tokio::test]
async fn only_members_can_seal_and_read_the_reason_for_a_vote() {
    let world = World::with(&["founder", "club's relayer"]).await;
    let members = ["Ann", "Bea", "Cy"].map(member);
    let ann = members[0].holder.keys()[0].to_owned();
    let club = world.create_group("club", charter(3), members.into()).await;
    let site = Site::new(&world, &[("club", &club)]).await;
    site.make_private(&club, "USD").await;
    let mut vote = ExecuteMsg::Vote {
        proposal: ProposalId(1),
        choice: Choice::No,
        reason: Some("Too dear".to_owned()),
    };

    let visit = site.visit(Some(&ann)).await;
    let group = visit.context().group(&club).unwrap();
    let stranger = site.visit(None).await;
    let refused = seal(stranger.context(), group, &mut vote.clone()).await;
    assert_eq!(refused, Err(Error::members_only()));
    seal(visit.context(), group, &mut vote).await.unwrap();

    let sent = serde_json::json!(vote);
    let reason = sent["vote"]["reason"].as_str().unwrap();
    for (wallet, may_read) in [(Some(ann.as_str()), true), (None, false)] {
        let shown = site.visit(wallet).await.context().resolver().shown(reason);
        assert_eq!(shown == "Too dear", may_read);
    }
}
