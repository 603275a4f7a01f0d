//! Lists of people that are uploaded to a group that already has members.

use super::site::Site;
use crate::cli::harness::assert_has;

#[test]
fn an_upload_names_and_leaves_out_repeated_and_lapsed_rows() {
    let site = Site::start();
    site.new_key(&["ann"]);
    let run = |list: &str, line: &str| {
        std::fs::write(site.folder.path().join("list.csv"), list).unwrap();
        site.run(&line.split(' ').collect::<Vec<_>>())
    };
    let founders = "Name,Email\nAnn Quill,ann@example.org\nCy Núñez,cy@example.org";
    let create =
        "group create --name Choir --members-file list.csv --key ann --me ann@example.org --json";
    let created = run(founders, create).json();
    let group = created["address"].as_str().unwrap();
    let issued = site.json(&["invitation", "send", group, "1", "--print", "--key", "ann"]);
    let upload = format!("invitation upload {group} list.csv --key ann");

    let again = "Name,Email\nCy Nunez,cy@example.org\nAnn Quill,quill@example.org";
    assert_has(
        &run(again, &upload).error(),
        &[
            "already invited: Cy Nunez (row 2)",
            "Row 3, Ann Quill: May be Ann Quill",
            "--include 3",
        ],
    );
    let typos = run(
        "Name,Email\nDi,di park@example.org\nEd,\"ed,roy@example.org\"",
        &upload,
    )
    .error();
    let lines: Vec<_> = typos
        .lines()
        .filter(|line| line.contains("full email address"))
        .collect();
    assert_eq!(lines.len(), 2, "{typos}");

    site.new_key(&["cy"]);
    let link = issued["links"][0]["link"].as_str().unwrap();
    site.text(&["invitation", "claim", link, "--key", "cy"]);
    let whole = "Name,Email,Status\nAnn Quill,ann@example.org,\nDi Park,di@example.org,\n\
                 Ed Roy,ed@example.org,Expired\nFlo Reyes,flo@example.org,Deceased\nGus Lind,,";
    let tried = run(whole, &format!("{upload} --dry-run --json"));
    assert_eq!(tried.json()["count"], 2);
    assert_has(
        &tried.stderr,
        &[
            "members already: Ann Quill (row 2)",
            "on this list: Cy Núñez",
            "Row 5, Flo Reyes",
        ],
    );
    let guests = "Name,Email,Status\nHal Roy,hal@example.org,Active\nIvy Lam,ivy@example.org,Guest";
    let unexplained = run(guests, &format!("{upload} --dry-run --json"));
    assert_eq!(unexplained.json()["count"], 2);
    assert_has(&unexplained.stderr, &["Status:Guest=MEANING"]);
    let explained = format!("{upload} --status status:guest=leave-out --dry-run --json");
    assert_eq!(run(guests, &explained).json()["count"], 1);

    let uploaded = run(whole, &format!("{upload} --include 4 --json")).json();
    assert_eq!(uploaded["count"], 3);
    assert_eq!(uploaded["title"], "Invite 3 people");
    assert_eq!(uploaded["review"][3]["finding"], "lapsed");
}

#[test]
fn an_open_question_stops_an_upload_only_if_the_file_contradicts_the_default() {
    let site = Site::start();
    site.new_key(&["ann"]);
    let run = |list: &[u8], line: &str| {
        std::fs::write(site.folder.path().join("list"), list).unwrap();
        site.run(&line.split(' ').collect::<Vec<_>>())
    };
    let founders = b"Name,Email\nAnn Quill,ann@example.org";
    let create =
        "group create --name Choir --members-file list --key ann --me ann@example.org --json";
    let created = run(founders, create).json();
    let group = created["address"].as_str().unwrap();
    let upload =
        |file: &str| format!("invitation upload {group} {file} --key ann --dry-run --json");

    let years = include_bytes!("lists/2025-and-2026.xlsx");
    assert_has(
        &run(years, &upload("list").replace(" --json", "")).error(),
        &["list#2025", "list#2026"],
    );
    assert_eq!(run(years, &upload("list#2026")).json()["count"], 4);
    let first = run(
        include_bytes!("lists/members-and-friends.xlsx"),
        &upload("list"),
    );
    assert_eq!(first.json()["count"], 3);
    assert_has(&first.stderr, &["Only the sheet “Members”", "list#Friends"]);

    let left = b"Name,Email,Status,Left\nAda Stone,ada@example.org,Active,\n\
                 Bo Marsh,bo@example.org,Junior,\nDi Fenn,di@example.org,,2024";
    assert_has(
        &run(left, &upload("list").replace(" --json", "")).error(),
        &["Status:Junior=MEANING", "Left:2024=MEANING"],
    );
}
