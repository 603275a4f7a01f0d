//! How the web app behaves when something that it depends on fails.

use std::sync::atomic::Ordering;

use faults::{Fault, Proxy};

use super::{Browser, Club, between};

#[tokio::test]
async fn a_proposal_that_can_not_be_read_is_shown_as_such() {
    let mut club = Club::on_files().await;
    let proxy = Proxy::before(&club.world.chain.rpc_url()).await.unwrap();
    proxy.set(Fault::Unheard { proposal: 1 });
    club.config.nodes = vec![proxy.url()];
    club.config.database.set_file_name("older.db");
    club = club.restarted().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    for page in [
        "/".to_owned(),
        club.at("proposals"),
        format!("/groups/{}", club.group),
    ] {
        eve.open(&page).await.shows(200, "read or show: #1");
    }
    eve.open(&club.at("proposals/1"))
        .await
        .shows(501, "This proposal exists");
}

#[tokio::test]
async fn a_mail_that_a_stop_cuts_short_is_sent_again_under_the_same_id() {
    let mut club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let asked = [("mail", "eve@example.org"), ("often", "each")];
    eve.sign_in("/notifications")
        .await
        .send("subscribe", &asked)
        .await;
    let token = between(&club.mailbox.new_mail()[0], "/mail/", ">").to_owned();
    eve.open(&format!("/mail/{token}/confirm"))
        .await
        .send("confirm-mail", &[])
        .await;
    club.mail().await;
    club.world.advance(60).await;
    club.world
        .propose("Ann", &club.group, "A boat", vec![])
        .await;
    club.mailbox.hangs.store(true, Ordering::SeqCst);
    let has_come = async {
        loop {
            if let Some(mail) = club.mailbox.new_mail().pop() {
                break mail;
            }
            tokio::time::sleep(std::time::Duration::from_millis(5)).await;
        }
    };
    let cut = tokio::select! {
        mails = club.mail() => panic!("the server has not answered for {mails:?}"),
        mail = has_come => mail,
    };
    club.site.relay.stop().await.unwrap();
    club.site.mailbox.hangs.store(false, Ordering::SeqCst);

    club.site
        .world
        .propose("Ann", &club.group, "An oar", vec![])
        .await;
    club.site.relay = club
        .site
        .world
        .relay_from(&club.site.config, &[("club", &club.group)])
        .await;
    let mails = club.mail().await;
    let [next, again] = &mails[..] else {
        panic!("{mails:?}");
    };
    let [first, second, third] =
        [&cut, again, next].map(|mail| between(mail, "Message-ID: <", ">"));
    assert!(first == second && second != third);
    assert!(again.contains("A boat") && !again.contains("An oar") && next.contains("An oar"));
    assert!(club.mail().await.is_empty());
}

#[tokio::test]
async fn a_server_that_stops_ends_its_event_streams_instead_of_cutting_them_off() {
    let club = Club::open().await;
    let url = format!("{}{}", club.relay.api_url(), club.at("events"));
    let mut stream = club.world.http.get(url).send().await.unwrap();
    assert!(stream.chunk().await.unwrap().is_some());
    club.site.relay.stop().await.unwrap();
    let rest = stream.bytes().await;
    assert!(rest.is_ok(), "{rest:?}");
}
