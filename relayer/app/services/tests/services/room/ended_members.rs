//! A member whose membership the officers have ended, and who still has her seat.

use folkmoot_services::{meetings, members};
use harness::site::input;
use serde_json::json;

use super::hall::Hall;

#[tokio::test]
async fn an_ended_member_leaves_the_quorum_but_counts_if_she_comes() {
    let hall = Hall::new().await;
    let member = hall.number(14).await;
    hall.act(1, async |cx, group| {
        let changes = input(json!([{ "member": member, "change": "end" }]));
        members::request(cx, group, changes).await.unwrap();
    })
    .await;
    hall.act(3, async |cx, group| {
        let id = members::waiting(cx, group).await.unwrap().remove(0).id;
        let answer = input(json!({ "id": id, "confirm": true }));
        members::answer(cx, group, answer).await.unwrap();
    })
    .await;
    let sitting = hall.meet().await;
    assert_eq!(sitting.show().await.roll.voters, 31);

    hall.act(1, async |cx, group| {
        let change = input(json!({ "present": [member] }));
        let taken = meetings::take_attendance(cx, group, sitting.id, change);
        taken.await.unwrap();
    })
    .await;
    assert_eq!(sitting.show().await.roll.present, 1);
}
