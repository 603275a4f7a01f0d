//! A group's quota for files, and the files that former members leave behind.

use harness::browser::upload;
use harness::venture::{Venture, at};
use serde_json::{Value, json};

use super::books::{DUES, confirm};
use super::coop::Coop;
use super::host::become_host;
use super::{Browser, DAY};

const TASK: &str = "Make room for files";
const HOST_WARNING: &str = "at least 80% of the quota";

pub(super) async fn set_quota(host: &Browser, group: &str, megabytes: u64) {
    let path = format!("/api/v1/host/groups/{group}/quota");
    let (status, usage) = host
        .api_post(&path, &json!({ "megabytes": megabytes }))
        .await;
    assert_eq!(status, 200, "{usage}");
}

async fn share<'b>(
    coop: &Coop,
    member: &'b mut Browser,
    name: &str,
    bytes: usize,
) -> &'b mut Browser {
    let content = name.to_owned() + &" ".repeat(bytes - name.len());
    member
        .open(&coop.at("documents"))
        .await
        .attach(name, &content)
        .await
}

async fn request<'b>(coop: &Coop, member: &'b mut Browser, receipt: &str) -> &'b mut Browser {
    let fields = [("form", "review"), ("title", "Flour"), ("amount", "42.80")];
    upload(
        member.open(&coop.at("payments/new")).await,
        &fields,
        receipt,
    )
    .await
}

async fn used(coop: &Coop) -> Value {
    coop.eve.api_get(&coop.api("storage")).await.1["used_bytes"].take()
}

async fn funded() -> (Coop, [Browser; 3]) {
    let (coop, mut members) = Coop::with_members("members").await;
    coop.record_income(&DUES).await;
    confirm(&coop, &mut members[1]).await;
    (coop, members)
}

#[tokio::test]
async fn receipts_and_documents_share_a_quota_that_warns_and_that_the_host_raises() {
    let (mut coop, [mut ada, mut bo, _]) = funded().await;
    let mut host = become_host(&coop.club, "Hal").await;
    let route = format!("/api/v1/host/groups/{}/quota", coop.group);
    assert_eq!(
        coop.eve
            .api_post(&route, &json!({ "megabytes": 5 }))
            .await
            .0,
        403
    );
    assert_eq!(
        host.api_post(&route, &json!({ "megabytes": 0 })).await.0,
        400
    );
    assert_eq!(host.api_get(&coop.api("storage")).await.0, 403);
    set_quota(&host, &coop.group, 1).await;

    share(&coop, &mut ada, "plan", 799_999)
        .await
        .shows(200, "800 kB of 1 MB");
    coop.eve.open("/").await.lacks(TASK);
    host.open("/host").await.lacks(HOST_WARNING);
    request(&coop, &mut ada, "1").await;
    coop.club.while_polling(ada.sign()).await;
    coop.eve.open("/").await.shows(200, TASK);
    bo.open(&coop.at("documents"))
        .await
        .shows(200, "running out of room");
    host.open("/host")
        .await
        .shows(200, HOST_WARNING)
        .shows(200, "(80%)");

    share(&coop, &mut ada, "map", 100_001)
        .await
        .shows(409, "kept for other members")
        .shows(409, "0.9 MB");
    share(&coop, &mut bo, "menu", 200_000)
        .await
        .shows(200, "menu");
    share(&coop, &mut bo, "x", 1)
        .await
        .shows(409, "no room for this file");
    request(&coop, &mut bo, "2")
        .await
        .shows(409, "no room for this receipt")
        .shows(409, "42.80");
    assert_eq!(used(&coop).await, 1_000_000);
    let (_, archive) = coop.eve.api_get(&coop.api("archive")).await;
    assert_eq!(archive["discussion"]["files"].as_object().unwrap().len(), 2);

    host.open(&format!("/host/groups/{}", coop.group)).await;
    host.send("set-quota", &[("quota-megabytes", "2")])
        .await
        .shows(200, "1 MB of 2 MB");
    host.open("/host").await.lacks(HOST_WARNING);
    coop.eve.open("/").await.lacks(TASK);
    share(&coop, &mut ada, "map", 100_001)
        .await
        .shows(200, "map")
        .shows(200, "1.2 MB of 2 MB");

    request(&coop, &mut bo, "never signed").await.shows(200, "");
    assert_eq!(used(&coop).await, 1_100_013);
    bo.api_post(&coop.api("my-data/erase"), &json!({})).await;
    assert_eq!(used(&coop).await, 900_001);
    assert!(!coop.club.stores("never signed").await);
}

#[tokio::test]
async fn one_member_adds_a_tenth_of_the_quota_a_month_and_older_files_do_not_count() {
    let (coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    share(&coop, &mut ada, "scans", 10).await;
    let source = coop.club.config.pages_database().unwrap();
    source
        .connect("UPDATE file_index SET bytes = 100000000; UPDATE file_usage SET bytes = 100000000")
        .await
        .unwrap();
    share(&coop, &mut ada, "more", 10)
        .await
        .shows(409, "in the last 30 days");
    share(&coop, &mut bo, "other", 10).await.shows(200, "other");

    // Ten years of ten receipts a month, all from one member without a role.
    source.connect("UPDATE file_index SET bytes = 720000000, at = at - 31 * 86400 WHERE bytes > 10; UPDATE file_usage SET bytes = 720000010").await.unwrap();
    share(&coop, &mut ada, "more", 10)
        .await
        .shows(200, "721 MB");
}

#[tokio::test]
async fn the_secretary_deletes_a_former_members_files_except_for_the_groups_records() {
    let (mut coop, mut members) = funded().await;
    request(&coop, &mut members[0], "the paid receipt").await;
    coop.club.while_polling(members[0].sign()).await;
    coop.passes(&mut members, "").await;
    let adoption = [
        ("form", "review"),
        ("title", "Kitchen rules"),
        ("document", "Kitchen"),
    ];
    for version in ["the first rules", "the later rules"] {
        members[0].open(&coop.at("propose/document")).await;
        upload(&mut members[0], &adoption, version).await;
        coop.club.while_polling(members[0].sign()).await;
        coop.passes(&mut members, "").await;
    }
    let [ada, bo, _] = &mut members;
    request(&coop, ada, "the unpaid receipt").await;
    coop.club.while_polling(ada.sign()).await;
    coop.wait(14 * DAY).await;
    share(&coop, ada, "holiday", 100).await;
    share(&coop, bo, "minutes", 100).await;
    let page = coop.at("storage");
    coop.eve.open(&page).await.shows(200, "no files to delete");

    coop.act(ada, "do/leave", "review", &[]).await;
    let (_, data) = ada.api_get("/api/v1/my-data").await;
    assert_eq!(data["groups"][0]["books"][0]["amount"], 4_280, "{data}");
    let (_, unused) = coop.eve.api_get(&coop.api("storage/unused")).await;
    let files = unused["items"].as_array().unwrap();
    assert_eq!(
        files
            .iter()
            .map(|file| file["id"].clone())
            .collect::<Value>(),
        json!([4, 5])
    );
    coop.eve
        .open(files[0]["path"].as_str().unwrap())
        .await
        .shows(200, "the unpaid receipt");

    let delete = coop.api("storage/unused/delete");
    assert_eq!(bo.api_post(&delete, &json!({ "ids": [4] })).await.0, 403);
    bo.open(&page)
        .await
        .shows(200, "Files take")
        .lacks("holiday");
    for kept in [1, 2, 3, 6] {
        assert_eq!(
            coop.eve
                .api_post(&delete, &json!({ "ids": [4, kept] }))
                .await
                .0,
            409
        );
    }
    coop.eve.open(&page).await.shows(200, "holiday");
    coop.eve.send("delete5", &[]).await.lacks("holiday");
    coop.eve
        .send("delete-shown-files", &[("files", "4")])
        .await
        .shows(200, "no files to delete");
    assert!(!coop.club.stores("the unpaid receipt").await);
    assert!(coop.club.stores("the paid receipt").await);
    assert_eq!(used(&coop).await, 146);
}

async fn share_draft(coop: &Coop, member: &mut Browser, title: &str) {
    let fields = [
        ("form", "review"),
        ("button", "draft"),
        ("title", title),
        ("amount", "5"),
    ];
    member.open(&coop.at("payments/new")).await;
    upload(member, &fields, &format!("receipt for {title}"))
        .await
        .shows(200, title);
}

#[tokio::test]
async fn the_secretary_frees_a_receipt_that_only_a_former_members_draft_holds() {
    let (mut coop, [mut ada, mut bo, _]) = funded().await;
    share_draft(&coop, &mut ada, "Yeast").await;
    share_draft(&coop, &mut bo, "Sugar").await;
    let page = coop.at("storage");
    coop.eve.open(&page).await.shows(200, "no files to delete");

    coop.act(&mut ada, "do/leave", "review", &[]).await;
    let (_, unused) = coop.eve.api_get(&coop.api("storage/unused")).await;
    let files = unused["items"].as_array().unwrap();
    assert_eq!(files.len(), 1, "{unused}");
    coop.eve
        .open(files[0]["path"].as_str().unwrap())
        .await
        .shows(200, "receipt for Yeast");
    assert_eq!(used(&coop).await, 34);

    coop.eve.open(&page).await;
    coop.eve
        .send("delete1", &[])
        .await
        .shows(200, "no files to delete");
    assert_eq!(used(&coop).await, 17);
    assert!(!coop.club.stores("receipt for Yeast").await);
    bo.open(&coop.at("talk"))
        .await
        .shows(200, "Sugar")
        .lacks("Yeast");
    assert_eq!(coop.eve.api_get(&coop.api("archive")).await.0, 200);
}

#[tokio::test]
async fn a_former_members_draft_keeps_its_receipt_once_it_is_proposed() {
    let (site, _, [mut sam, mut sue, _]) = Venture::funded().await;
    let fields = [
        ("form", "review"),
        ("button", "draft"),
        ("title", "Charcoal"),
        ("amount", "5"),
    ];
    sue.open(&at(&site.venture, "payments/new?payee=me")).await;
    let draft = upload(&mut sue, &fields, "the receipt").await.path.clone();
    site.act(&mut sue, &at(&site.swimmers, "do/leave"), "review", &[])
        .await;
    let route = format!("/api/v1{}", at(&site.venture, "storage/unused"));
    let (_, unused) = sam.api_get(&route).await;
    assert_eq!(unused["items"][0]["bytes"], 11, "{unused}");

    site.act(&mut sam, &draft, "proposal", &[]).await;
    assert_eq!(sam.api_get(&route).await.1["items"], json!([]));
}
