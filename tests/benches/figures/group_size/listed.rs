//! Measures the pages that read the list of members, when few of its members have signed in.

use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use harness::browser::Browser;
use serde_json::json;

use super::bulk::Bulk;
use super::site::Site;
use super::{data, default_site, member, setup};
use crate::common::{Failure, compare_medians};

const SIGNED_IN: usize = 100;
const LIST_LENGTH: usize = 2_000;
const PAGES: [(&str, &str); 6] = [
    ("People", "seats"),
    (
        "People, a page of those who haven't signed in",
        "seats?seats=100",
    ),
    ("The dues page", "dues"),
    ("Changes to the list", "member-list"),
    ("Attendance, with 50 present", "meetings/{meeting}"),
    (
        "Attendance, finding a member",
        "meetings/{meeting}?find-in=present&find={name}",
    ),
];

struct Run {
    site: Site,
    group: String,
    officer: Browser,
    meeting: i64,
}

impl Run {
    async fn start(binary: &Path, home: &Path, members: usize) -> Result<Self, Failure> {
        let site = Site::start(binary, home).await?;
        let mut bulk = Bulk::found(&site, &setup::template(&site).await, SIGNED_IN).await?;
        site.catch_up().await?;
        let group = bulk.group.clone();
        let officer = member::signed_in(&site, setup::INVITER).await;
        let people: Vec<_> = (SIGNED_IN..members).map(|nth| {
            json!({ "name": data::name(setup::FIRST_INVITEE + nth), "email": format!("person{nth}@example.org") })
        }).collect();
        let api = format!("/api/v1/groups/{group}");
        for people in people.chunks(LIST_LENGTH) {
            let list = json!({ "people": people, "kind": "members" });
            let (status, answer) = officer
                .api_post(&format!("{api}/invitation-lists"), &list)
                .await;
            if status != 200 {
                return Err(answer.to_string().into());
            }
            setup::approve(
                &site,
                &mut bulk,
                serde_json::from_value(answer["spec"].clone())?,
            )
            .await?;
        }
        let (_, counts) = officer.api_get(&format!("{api}/member-list/counts")).await;
        if counts["members"] != members {
            return Err(format!("expected {members} members, but found {counts}").into());
        }
        default_site::complete(&site, &mut bulk, &[]).await?;
        let meeting = hold_meeting(&officer, &api).await?;
        Ok(Self {
            site,
            group,
            officer,
            meeting,
        })
    }

    /// Returns milliseconds of CPU time.
    async fn view(&mut self, page: &str) -> Result<f64, Failure> {
        let page = page
            .replace("{meeting}", &self.meeting.to_string())
            .replace("{name}", &data::name(setup::FIRST_INVITEE + SIGNED_IN));
        let path = format!("/groups/{}/{page}", self.group);
        let before = self.site.read()?;
        self.officer.open(&path).await.shows(200, "");
        Ok(self.site.since(&before)?.cpu.as_secs_f64() * 1e3)
    }
}

/// Returns the ID of a meeting in the room that has just begun.
async fn hold_meeting(officer: &Browser, api: &str) -> Result<i64, Failure> {
    let at = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs() - 600;
    let new = json!({ "title": "Assembly", "at": at, "already_held": true, "in_room": true });
    let (_, meeting) = officer.api_post(&format!("{api}/meetings"), &new).await;
    let id = meeting["id"].as_i64().ok_or_else(|| meeting.to_string())?;
    let present = json!({ "present": (1..=50).collect::<Vec<_>>() });
    match officer
        .api_post(&format!("{api}/meetings/{id}/attendance"), &present)
        .await
    {
        (200, _) => Ok(id),
        (_, problem) => Err(problem.to_string().into()),
    }
}

pub async fn measure(binary: &Path, sizes: [usize; 2], views: usize) -> Result<(), Failure> {
    let scratch = tempfile::tempdir()?;
    let mut runs = [
        Run::start(binary, &scratch.path().join("small"), sizes[0]).await?,
        Run::start(binary, &scratch.path().join("large"), sizes[1]).await?,
    ];
    for (label, page) in PAGES {
        let mut samples = [Vec::new(), Vec::new()];
        for _ in 0..views {
            for (run, samples) in runs.iter_mut().zip(&mut samples) {
                samples.push(run.view(page).await?);
            }
        }
        compare_medians(label, samples);
    }
    Ok(())
}
