//! Checks the OpenAPI document against the relayer's behaviour. `docs.rs` also validates the examples in
//! docs/integrating/api.md with it.

use folkmoot_rules::Choice;
use harness::builders::{charter, member, signer};
use harness::openapi::ApiSpec;
use harness::world::World;
use serde_json::{Value, json};

#[tokio::test]
async fn the_openapi_document_has_the_routes_and_real_answers_fit_it() {
    let world = World::with(&["founder", "carrier", "Ann", "club's relayer"]).await;
    let seats = vec![member("Ann"), signer("Eve")];
    let group = world.create_group("club", charter(3), seats).await;
    let proposal = world.propose("Ann", &group, "A tent", vec![]).await;
    let relay = world
        .relay_from(&world.config("relay.db"), &[("club", &group)])
        .await;
    relay.settle().await.unwrap();
    let described = ApiSpec::by(&world, &relay).await;
    let kept = include_str!("../../../../../schema/relayer/openapi.json");
    assert!(
        described.0 == serde_json::from_str::<Value>(kept).unwrap(),
        "run `cargo xtask gen`"
    );

    let paths = described.0["paths"].as_object().unwrap();
    for (pattern, item) in paths {
        assert!(
            include_str!("../../../../../docs/integrating/api.md").contains(&format!("{pattern}`")),
            "{pattern}"
        );
        let path = pattern
            .replace("{group}", &group)
            .replace("{proposal}", "1")
            .replace("{receipt}", "0");
        let origin = match item.get("servers") {
            Some(_) => relay.admin_url(),
            None => relay.api_url(),
        };
        for method in ["get", "post", "put", "delete"] {
            let request = world.http.request(
                method.to_uppercase().parse().unwrap(),
                format!("{origin}{path}"),
            );
            let answer = request.send().await.unwrap();
            let status = answer.status().as_u16();
            assert_eq!(status != 405, item.get(method).is_some(), "{method} {path}");
            let kind = answer.headers()["content-type"]
                .to_str()
                .unwrap()
                .to_owned();
            let Ok(body) = answer.json::<Value>().await else {
                let told = &item[method]["responses"]["200"]["content"];
                assert!(
                    told.get(kind.split(';').next().unwrap()).is_some(),
                    "{kind}"
                );
                continue;
            };
            assert_ne!(body["type"], "/problems/no-such-path");
            described.answers(&path, status, &body).unwrap();
        }
    }

    let path = format!("/api/v1/groups/{group}/proposals/1/ballots");
    let mut ballots = Vec::new();
    for name in ["Eve", "Mallory"] {
        ballots.push(world.ballot(name, &group, proposal, Choice::Yes).await);
    }
    let batch = json!({ "ballots": ballots });
    described.check_request(&path, &batch).unwrap();
    let (status, answer) = world.post(&relay, &path, &batch).await;
    assert_eq!(answer["results"][1]["problem"]["status"], 403, "{answer}");
    described.answers(&path, status, &answer).unwrap();

    for wrong in [
        json!({ "receipt": 7 }),
        json!({ "results": [{}] }),
        json!({}),
    ] {
        described.answers(&path, 202, &wrong).unwrap_err();
    }
    let maybe = json!({ "choice": "maybe", "revision": 1, "expires": 1 });
    described.check_request(&path, &maybe).unwrap_err();
}
