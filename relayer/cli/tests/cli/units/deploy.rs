//! The commands that `deploy` suggests.

use std::path::Path;

use folkmoot::internal::{Decision, MemberOptions};

#[test]
fn a_suggested_command_keeps_the_title_in_one_argument() {
    for title in [
        "Join Farmers' Market",
        "O'Brien'; echo $HOME 'speaks for us",
    ] {
        let decision = Decision {
            group: "Farm".to_owned(),
            address: "wasm1farm".to_owned(),
            title: title.to_owned(),
            actions: Vec::new(),
            proposal: None,
        };
        let command = decision.propose_command(Path::new("a.json"), &MemberOptions::default());
        let words = shlex::split(&command).unwrap();
        assert_eq!(words[words.len() - 2..], ["--title", title]);
    }
}
