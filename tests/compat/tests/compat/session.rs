//! Opens a release's chain, keystore, configuration, databases and other files, and repeats what the release itself did next
//! with them: `use_again` in `scenario.sh`.

use std::collections::BTreeSet;

use harness::browser::Browser;
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;

use crate::answers::Compare;
use crate::installation::Installation;
use crate::release::Release;

/// A line of `session.jsonl`.
#[derive(Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
enum Step {
    Run {
        compare: Compare,
        arguments: Vec<String>,
        answer: Value,
    },
    Http {
        compare: Compare,
        method: String,
        path: String,
        body: Value,
        status: u16,
        answer: Value,
    },
    Page {
        path: String,
        text: String,
    },
    SignIn {
        path: String,
        key: String,
    },
    Comment {
        path: String,
        text: String,
    },
}

#[test]
fn released_files_open_and_give_the_same_answers() {
    // Use a thread for each release, so that one failure doesn't hide another.
    std::thread::scope(|scope| {
        for release in Release::all() {
            scope.spawn(|| replay(release));
        }
    });
}

/// The chain and the relayer need worker threads, because this one blocks while a command runs.
#[tokio::main(worker_threads = 2)]
async fn replay(release: Release) {
    let installation = Installation::start(&release).await;
    let mut browser = Browser::anonymous(&installation.relay.api_url());
    let mut breaks = Vec::new();
    for line in release.text("session.jsonl").lines() {
        installation.settle().await;
        let step: Step = serde_json::from_str(line).unwrap();
        breaks.extend(step.repeat(&installation, &mut browser).await);
    }
    installation.settle().await;
    if release.is_latest() {
        let mut operator = Browser::anonymous(&installation.relay.admin_url());
        let metrics = operator.open("/metrics").await;
        let gone = &metric_names(&release.text("metrics.txt")) - &metric_names(&metrics.html);
        breaks.extend(gone.iter().map(|name| format!("metric {name} is gone")));
    }
    installation.stop().await;
    release.assert_kept("session", breaks);
}

impl Step {
    /// Returns how today's answer differs from the recorded one.
    async fn repeat(self, installation: &Installation, browser: &mut Browser) -> Vec<String> {
        match self {
            Self::Run {
                compare,
                arguments,
                answer,
            } => {
                let command = format!("folkmoot {}: ", arguments.join(" "));
                let output = installation.run(&arguments);
                if !output.status.success() {
                    let said = [output.stdout, output.stderr].concat();
                    return vec![command + &String::from_utf8_lossy(&said)];
                }
                let lines =
                    serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Value>();
                compare.differences(&command, &answer, &lines.map(Result::unwrap).collect())
            }
            Self::Http {
                compare,
                method,
                path,
                body,
                status,
                answer,
            } => {
                let mut request = browser.request(method.parse().unwrap(), &path);
                if !body.is_null() {
                    request = request.json(&body);
                }
                let page = browser.follow(request).await;
                let route = format!("{method} {path}: ");
                if page.status != status {
                    return vec![format!(
                        "{route}{} instead of {status}: {}",
                        page.status, page.html
                    )];
                }
                compare.differences(&route, &answer, &serde_json::from_str(&page.html).unwrap())
            }
            Self::Page { path, text } => {
                let page = browser.open(&path).await;
                let is_shown = page.status == 200 && page.html.contains(&text);
                (!is_shown)
                    .then(|| format!("{path} ({}) lacks {text:?}", page.status))
                    .into_iter()
                    .collect::<Vec<_>>()
            }
            Self::SignIn { path, key } => {
                let key = installation.keystore.load(&key.parse().unwrap()).unwrap();
                browser.sign_in_with_cosmos(&path, &key).await;
                browser.shows(200, "");
                Vec::new()
            }
            Self::Comment { path, text } => {
                browser.send_to(&path, "post", &[("words", &text)]).await;
                browser.shows(200, "");
                Vec::new()
            }
        }
    }
}

/// Lists each metric with its type, and each series with the names of its labels.
fn metric_names(exposition: &str) -> BTreeSet<String> {
    let values = Regex::new(r#"="[^"]*"| \S+$"#).unwrap();
    let names = exposition
        .lines()
        .filter_map(|line| match line.strip_prefix('#') {
            Some(comment) => comment.strip_prefix(" TYPE ").map(str::to_owned),
            None => Some(values.replace_all(line, "").into_owned()),
        });
    names.collect()
}
