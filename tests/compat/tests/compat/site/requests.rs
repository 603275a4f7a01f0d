//! Sends today's site the requests that a release's commands sent. Only sessions, challenges and their signatures are new.

use std::collections::BTreeMap;

use folkmoot_chain::keystore::Keystore;
use harness::http;
use harness::wait::until_ok;
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;

use super::hosted::Hosted;
use crate::answers::Compare;

/// The fields that identify a text to sign: for signing in, and for bank details.
const CHALLENGE_IDS: [&str; 2] = ["challenge", "request"];

/// A line of `requests.jsonl`.
#[derive(Deserialize)]
struct Command {
    command: String,
    key: String,
    compare: Compare,
    exchanges: Vec<Exchange>,
}

#[derive(Deserialize)]
struct Exchange {
    method: String,
    path: String,
    headers: BTreeMap<String, String>,
    body: String,
    status: u16,
    answer: String,
}

/// What a command carries from one request to the next.
#[derive(Default)]
struct Session {
    cookies: Vec<String>,
    /// The session of the REST API.
    token: String,
    /// The target of the last redirect.
    location: String,
    /// The fields of a form or a JSON body that replace the recorded ones.
    fields: BTreeMap<&'static str, String>,
}

struct Client {
    http: reqwest::Client,
    origin: String,
    keystore: Keystore,
}

#[test]
fn the_requests_of_released_commands_get_the_same_answers() {
    for mut site in Hosted::all() {
        site.start();
        // Each redirect is a recorded exchange of its own.
        let builder = http::builder().redirect(reqwest::redirect::Policy::none());
        let passphrase = site.home().passphrase(None).unwrap().unwrap();
        let client = Client {
            http: builder.build().unwrap(),
            origin: site.addresses().api.clone(),
            keystore: Keystore::open(site.path("home/keys").as_path(), passphrase).unwrap(),
        };
        for line in site.release.text("site/requests.jsonl").lines() {
            let command: Command = serde_json::from_str(line).unwrap();
            let mut session = Session::default();
            session
                .cookies
                .extend(command.exchanges[0].headers.get("cookie").cloned());
            for exchange in &command.exchanges {
                let mut send = || http::block_on(client.repeat(&command, exchange, &mut session));
                match exchange.method.as_str() {
                    "GET" => until_ok(send),
                    _ => send().unwrap(),
                }
            }
        }
        site.shows("books export @grocery --key ann", "TX-17");
        assert!(
            !site
                .run("register export @grocery --key ann")
                .contains("Flo")
        );
    }
}

impl Client {
    async fn repeat(
        &self,
        command: &Command,
        recorded: &Exchange,
        session: &mut Session,
    ) -> Result<(), String> {
        let response = self.request(recorded, session).send().await.unwrap();
        let status = response.status();
        for cookie in response.headers().get_all("set-cookie") {
            session.cookies.extend(
                cookie
                    .to_str()
                    .unwrap()
                    .split(';')
                    .next()
                    .map(str::to_owned),
            );
        }
        if let Some(location) = response.headers().get("location") {
            session.location = location.to_str().unwrap().to_owned();
        }
        let body = response.text().await.unwrap();
        let place = format!("{}: {} {}", command.command, recorded.method, recorded.path);
        if status != recorded.status {
            return Err(format!(
                "{place}: {status} instead of {}: {body}",
                recorded.status
            ));
        }

        let answer: Value = serde_json::from_str(&body).unwrap_or_default();
        let mut compare = command.compare;
        if let Some(text) = answer["text"].as_str().or(answer.as_str()) {
            let key = self.keystore.load(&command.key.parse().unwrap()).unwrap();
            let signed = folkmoot_wallets::sign_adr036(&key, "wasm", text)
                .await
                .unwrap();
            session
                .fields
                .insert("signature", hex::encode(signed.signature));
            for name in CHALLENGE_IDS {
                let id = answer[name].as_str();
                session.fields.extend(id.map(|id| (name, id.to_owned())));
            }
            compare = Compare::Shape;
        }
        if let Some(token) = answer["token"].as_str() {
            token.clone_into(&mut session.token);
            compare = Compare::Shape;
        }
        let expected: Value = serde_json::from_str(&recorded.answer).unwrap_or_default();
        let differences = compare.differences(&place, &expected, &answer);
        differences
            .is_empty()
            .then_some(())
            .ok_or(differences.join("\n"))
    }

    fn request(&self, recorded: &Exchange, session: &Session) -> reqwest::RequestBuilder {
        let path = Regex::new(r"^/sign/\w+")
            .unwrap()
            .replace(&recorded.path, session.location.as_str());
        let mut body = recorded.body.clone();
        for (name, value) in &session.fields {
            let start = format!("name=\"{name}\"\r\n\r\n");
            let field = Regex::new(&format!(r"{start}\w+")).unwrap();
            body = field.replace(&body, format!("{start}{value}")).into_owned();
        }
        if let Ok(mut json) = serde_json::from_str::<Value>(&body)
            && CHALLENGE_IDS.iter().any(|name| json.get(name).is_some())
        {
            for (name, value) in &session.fields {
                if let Some(field) = json.get_mut(name) {
                    *field = value.as_str().into();
                }
            }
            body = json.to_string();
        }
        let mut request = self.http.request(
            recorded.method.parse().unwrap(),
            format!("{}{path}", self.origin),
        );
        for (name, value) in &recorded.headers {
            request = match name.as_str() {
                "content-length" => request,
                "authorization" => request.bearer_auth(&session.token),
                "cookie" => request.header(name, session.cookies.join("; ")),
                _ => request.header(name, value),
            };
        }
        request.body(body)
    }
}
