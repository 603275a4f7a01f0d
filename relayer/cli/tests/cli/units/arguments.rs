//! Tests of the command-line definition: the help, and which arguments are accepted.

use clap::{CommandFactory, FromArgMatches, Parser};
use folkmoot::Cli;
use folkmoot::internal::with_sections;

/// The number of lines on a modest screen.
const SCREEN: usize = 51;

#[test]
fn the_arguments_are_sound() {
    Cli::command().debug_assert();
}

fn paths(command: &clap::Command, path: Vec<String>, found: &mut Vec<Vec<String>>) {
    for sub in command.get_subcommands() {
        let path = [path.clone(), vec![sub.get_name().to_owned()]].concat();
        paths(sub, path, found);
    }
    found.push(path);
}

#[test]
fn every_help_fits_a_screen_and_has_an_example() {
    let mut found = Vec::new();
    let mut program = Cli::command();
    paths(&program, vec!["folkmoot".to_owned()], &mut found);
    assert!(found.len() > 20, "{found:?}");
    for path in found {
        let asked = path.iter().map(String::as_str).chain(["--help"]);
        let help = program
            .try_get_matches_from_mut(asked)
            .unwrap_err()
            .to_string();
        // The top level is exempt: it has a line for each command, grouped under headings.
        let fits = path.len() == 1 || help.lines().count() <= SCREEN;
        assert!(help.matches("\nOptions:").count() <= 1, "{path:?}:\n{help}");
        assert!(fits, "{path:?}:\n{help}");
        assert!(help.contains("Example:\n  folkmoot "), "{path:?}:\n{help}");
    }
}

#[test]
fn the_top_level_help_lists_every_command_once() {
    let program = Cli::command();
    let help = with_sections(program.clone()).render_help().to_string();
    for name in program.get_subcommands().map(clap::Command::get_name) {
        let is_its_line = |line: &&str| line.starts_with(&format!("  {name} "));
        assert_eq!(
            help.lines().filter(is_its_line).count(),
            1,
            "{name}:\n{help}"
        );
    }
}

#[test]
fn every_command_that_sends_has_a_dry_run() {
    let lines = [
        "group create --name N --member Joe=wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3",
        "propose GROUP --title T",
        "vote GROUP 1 yes",
        "carry order.json ballot.json",
        "execute GROUP 1",
        "execute GROUP 1 --fan-out",
        "execute GROUP 1 --roll-up",
        "join GROUP GROUP --lead-time 3d",
        "leave GROUP",
        "leave GROUP --group GROUP",
        "treasury contribute GROUP 5ustake",
        "group call-off GROUP",
        "group wind-up GROUP",
        "group let-go GROUP GROUP",
        "treasury stake GROUP 5ustake",
        "treasury take GROUP 5ustake",
        "treasury stake GROUP 5ustake --for 3",
        "seat refresh-weight GROUP 2",
        "execute GROUP 1 --count-absent 2 --count-absent 3",
        "treasury pledge GROUP 0ustake",
        "treasury take-back GROUP GROUP 5ustake",
        "treasury settle GROUP 4 ustake",
        "treasury pay GROUP 4 ustake",
        "treasury pay GROUP GROUP ustake",
        "treasury pay-out GROUP GROUP",
        "treasury pay-out GROUP --keep",
        "treasury deposit GROUP 1",
        "withdraw GROUP 1",
        "seat add-wallet GROUP 0x2c7536e3605d9c16a7a3d7b1898e529396a65c23",
        "seat confirm-wallet GROUP 3",
        "recovery plan GROUP --guardian 2 --guardian 3",
        "recovery contest GROUP",
        "recovery settle GROUP 3 --end",
        "recovery complete GROUP 3",
        "cancel order.json",
        "books record-transfer GROUP ID",
        "books reverse GROUP ID",
        "books ask GROUP 300 USD",
        "books pay-share GROUP GROUP",
        "books leave GROUP GROUP",
        "books start GROUP --account-holder GROUP",
        "books close GROUP",
        "invitation create GROUP F",
        "invitation approve GROUP --all",
        "invitation issue F",
        "invitation resend F Ann",
        "invitation revoke F --all",
        "bylaws propose GROUP",
        "election call GROUP board",
        "election nominate GROUP 1 2",
        "election stand GROUP 1",
        "election decline GROUP 1",
        "election vote GROUP 1 Ann",
        "demand-secrecy GROUP 1",
        "teller appoint GROUP 1 2 3",
        "teller step GROUP",
        "teller count GROUP 1",
        "booth submit GROUP 1 F",
        "seat drop-wallet GROUP 0x2c7536e3605d9c16a7a3d7b1898e529396a65c23",
        "seat keep-wallet GROUP 0x2c7536e3605d9c16a7a3d7b1898e529396a65c23",
    ];
    let group = "wasm14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9s0phg4d";
    let mut program = Cli::command();
    for line in lines {
        let line = format!("folkmoot {line} --dry-run --json --node http://n --key k");
        let line = line.replace("GROUP", group);
        let matches = program
            .try_get_matches_from_mut(line.split(' '))
            .expect(&line);
        assert!(Cli::from_arg_matches(&matches).is_ok(), "{line}");
        assert!(matches.get_flag("json"), "{line}");
    }
}

/// Checks that each line parses, after replacing GROUP and ACCOUNT with addresses.
fn parse<'a>(lines: impl IntoIterator<Item = &'a str>) {
    let group = "wasm14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9s0phg4d";
    let account = "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3";
    let mut program = Cli::command();
    for line in lines {
        let line = line.replace("GROUP", group).replace("ACCOUNT", account);
        let line = format!("folkmoot {line}");
        let matches = program.try_get_matches_from_mut(line.split(' '));
        let cli = matches.and_then(|matches| Cli::from_arg_matches(&matches));
        assert!(cli.is_ok(), "{line}: {:?}", cli.err());
    }
}

/// Every action that a group can decide on can be proposed without writing JSON by hand.
#[test]
fn every_action_has_a_command() {
    let commands = [
        ("spend", "propose GROUP --title T --spend GROUP:5ustake"),
        (
            "contribute",
            "propose GROUP --title T --contribute GROUP:5ustake",
        ),
        ("stake", "treasury stake GROUP 5ustake --by GROUP"),
        ("pledge", "treasury pledge GROUP 5ustake --by GROUP"),
        ("take_stake", "treasury take GROUP 5ustake --by GROUP"),
        ("admit_seat", "propose GROUP --title T --admit A=ACCOUNT"),
        ("remove_seat", "propose GROUP --title T --remove 3"),
        ("change_seat", "seat change GROUP 3 --standing observer"),
        ("recover_seat", "recovery propose GROUP 3 ACCOUNT"),
        ("settle_recovery", "recovery settle GROUP 3 --end"),
        ("invite", "invitation create GROUP F"),
        ("cancel_invitations", "invitation cancel GROUP 2"),
        ("join", "join GROUP GROUP --lead-time 3d"),
        ("leave", "leave GROUP --group GROUP"),
        ("amend_charter", "propose GROUP --title T --amend-charter F"),
        ("appoint", "role appoint GROUP cook 3 --apprentice"),
        ("release", "role release GROUP cook 3"),
        (
            "propose_upstream",
            "propose GROUP --title T --upstream GROUP --by-decision",
        ),
        (
            "withdraw_upstream",
            "withdraw GROUP 3 --upstream GROUP --by-decision",
        ),
        ("rescind", "propose GROUP --title T --rescind 3"),
        (
            "open_cycle",
            "propose GROUP --title T --open-cycle ustake@2027-03-31",
        ),
        ("adopt_bylaws", "bylaws propose GROUP"),
        ("change_bylaws", "bylaws propose GROUP --file F"),
        ("change_rules", "charter change GROUP --file F"),
        ("appoint_tellers", "teller appoint GROUP 1 2 3"),
        ("elect", "election call GROUP board"),
        ("upgrade", "group upgrade GROUP 3"),
        ("call", "propose GROUP --title T --call F"),
        (
            "adopt_document",
            "document adopt GROUP purpose F --title T --uri https://example.org",
        ),
        (
            "found_subgroup",
            "propose GROUP --title T --found-subgroup F",
        ),
        (
            "appoint_house",
            "propose GROUP --title T --appoint-house GROUP@3d",
        ),
        (
            "dismiss_house",
            "propose GROUP --title T --dismiss-house GROUP",
        ),
        (
            "become_house",
            "propose GROUP --title T --become-house GROUP@3d",
        ),
        ("end_review", "propose GROUP --title T --end-review GROUP"),
        ("pay_share", "books pay-share GROUP GROUP"),
        ("start_books", "books start GROUP --account-holder GROUP"),
        ("request_shares", "books ask GROUP 300 USD"),
        ("confirm_entry", "books confirm GROUP Tickets"),
        ("amend_motion", "meeting amend GROUP 3 --title T"),
        ("set_meeting_rules", "meeting rules GROUP"),
        ("close_venture", "books close GROUP"),
        ("accept_stake", "books stake accept GROUP 2"),
        ("cancel_payment", "books cancel GROUP PAYMENT --propose"),
        (
            "answer_concern",
            "concern answer GROUP 3 --house GROUP --seat 2 --text T",
        ),
        (
            "veto",
            "propose GROUP --title T --veto GROUP:3 --ground capture-or-malice",
        ),
    ];
    parse(commands.map(|(_, line)| line));
    let schema = include_str!("../../../../../schema/group/execute.json");
    let schema: serde_json::Value = serde_json::from_str(schema).unwrap();
    let kinds = schema["definitions"]["Action"]["oneOf"].as_array().unwrap();
    let kinds = kinds.iter().map(|kind| kind["properties"].as_object());
    let known: Vec<String> = kinds
        .flat_map(|kind| kind.unwrap().keys().cloned())
        .collect();
    let mut named: Vec<&str> = commands.iter().map(|(name, _)| *name).collect();
    // Members propose these in the web app, or with a file of actions.
    named.extend(["appoint_invited", "withdraw_objection"]);
    let mut known: Vec<&str> = known.iter().map(String::as_str).collect();
    named.sort_unstable();
    known.sort_unstable();
    assert_eq!(named, known);
}

/// Every message that a person can send has a command. Only contracts send the others.
#[test]
fn every_message_has_a_command() {
    let commands = [
        ("add_seats", "group create --file F"),
        ("found", "group create --file F"),
        ("propose", "propose GROUP --title T"),
        ("withdraw", "withdraw GROUP 3"),
        ("propose_motion", "propose GROUP --title T --meeting 12"),
        (
            "postpone_motions",
            "meeting move GROUP 12 --at 2027-03-06T19:30+01:00",
        ),
        ("cancel_motions", "meeting cancel GROUP 12"),
        ("amend", "amend GROUP 3 --title T"),
        ("resolve_objection", "objection withdraw GROUP 3"),
        ("vote", "vote GROUP 3 yes"),
        ("ballot_box", "election stand GROUP 3"),
        ("cast_ballots", "carry F"),
        ("carry_orders", "carry F"),
        ("fan_out", "execute GROUP 3 --fan-out"),
        ("roll_up", "execute GROUP 3 --roll-up"),
        ("count_absent", "execute GROUP 3 --count-absent 2"),
        ("move_on", "execute GROUP 3 --move-on"),
        ("execute", "execute GROUP 3"),
        (
            "propose_upstream",
            "propose GROUP --title T --upstream GROUP",
        ),
        ("amend_upstream", "amend GROUP 3 --title T --upstream GROUP"),
        ("withdraw_upstream", "withdraw GROUP 3 --upstream GROUP"),
        ("contribute", "treasury contribute GROUP 5ustake"),
        ("stake", "treasury stake GROUP 5ustake"),
        ("stake_for", "treasury stake GROUP 5ustake --for 3"),
        ("take_stake", "treasury take GROUP 5ustake"),
        ("pledge", "treasury pledge GROUP 5ustake"),
        ("settle", "treasury settle GROUP 3 ustake"),
        ("pay_claim", "treasury pay GROUP 3 ustake"),
        ("name_pay_out", "treasury pay-out GROUP GROUP"),
        ("keep_pay_out", "treasury pay-out GROUP --keep"),
        (
            "set_venture_terms",
            "venture accept GROUP https://example.org/partner/3f9c",
        ),
        ("joint_entry", "books record GROUP 5 EUR Tickets"),
        ("call_off_venture", "group call-off GROUP"),
        ("wind_up", "group wind-up GROUP"),
        ("take_back", "treasury take-back GROUP GROUP 5ustake"),
        ("leave", "leave GROUP"),
        ("refresh_weight", "seat refresh-weight GROUP 2"),
        ("add_wallet", "seat add-wallet GROUP ACCOUNT"),
        ("confirm_wallet", "seat confirm-wallet GROUP 3"),
        ("drop_wallet", "seat drop-wallet GROUP ACCOUNT"),
        ("keep_wallet", "seat keep-wallet GROUP ACCOUNT"),
        (
            "set_recovery_plan",
            "recovery plan GROUP --code-key ACCOUNT",
        ),
        ("keep_recovery_plan", "recovery plan GROUP --keep"),
        ("approve_recovery", "recovery approve GROUP 3 ACCOUNT"),
        ("recover_with_code", "recovery use-code GROUP 3 ACCOUNT"),
        ("contest_recovery", "recovery contest GROUP"),
        ("complete_recovery", "recovery complete GROUP 3"),
        ("cancel_order", "cancel F"),
        ("return_deposit", "treasury deposit GROUP 3"),
        ("nominate", "role nominate GROUP cook 3"),
        ("object_nomination", "role object GROUP cook 3 --reason R"),
        ("acclaim", "role acclaim GROUP cook 3"),
        ("rotate", "role rotate GROUP cook"),
        ("resign", "role resign GROUP cook"),
        ("delegate", "delegate to GROUP 2 --for 90d"),
        (
            "spend_allowance",
            "role spend GROUP cook --pay GROUP:5ustake --reason R",
        ),
        ("refer", "execute GROUP 3 --refer"),
        (
            "raise_concern",
            "concern raise GROUP --about GROUP:3 --text T",
        ),
        ("withdraw_concern", "concern withdraw GROUP --about GROUP:3"),
        ("report_veto", "execute GROUP 3 --report-veto"),
        ("let_go", "group let-go GROUP GROUP"),
        (
            "claim_invitation",
            "invitation claim https://example.org/join/a#b",
        ),
        ("invite_founders", "group create --invite F"),
        ("invite", "invitation create GROUP F"),
        ("issue_invitations", "invitation issue F"),
        ("set_bylaws", "group create --bylaws"),
        ("record_entry", "books record GROUP 5 EUR Dues"),
        ("confirm_entry", "books confirm GROUP Dues"),
        ("discard_entry", "books discard GROUP Dues"),
        ("record_stake", "books stake pay-in GROUP 2 5 EUR"),
        ("confirm_stake", "books stake confirm GROUP 2"),
        ("contest_stake", "books stake contest GROUP 2"),
        ("discard_stake", "books stake discard GROUP 2"),
        ("count_stake", "books stake count GROUP 2"),
    ];
    let between_contracts = [
        "perform_order",
        "retry_order",
        "perform_actions",
        "check_funds",
        "open_mirror",
        "count_signal",
        "correct_verdict",
        "link",
        "unlink",
        "take_notice",
        "drop_notice",
        "hear_house",
        "take_answer",
        "partner_entry",
        "promise_share",
        "return_share",
        "receive_budget",
    ];
    parse(commands.map(|(_, line)| line));
    let schema = include_str!("../../../../../schema/group/execute.json");
    let schema: serde_json::Value = serde_json::from_str(schema).unwrap();
    let messages = schema["oneOf"].as_array().unwrap().iter();
    let mut known: Vec<&String> = messages
        .flat_map(|message| message["properties"].as_object().unwrap().keys())
        .collect();
    let mut named: Vec<&str> = commands.iter().map(|(name, _)| *name).collect();
    named.extend(between_contracts);
    // Members send these from the web app or through the REST API.
    named.extend([
        "set_up",
        "confirm_officers",
        "propose_under",
        "offer_seat",
        "hand_over",
    ]);
    named.sort_unstable();
    known.sort_unstable();
    assert_eq!(named, known);
}

#[test]
fn invalid_arguments_are_rejected() {
    let group = "wasm14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9s0phg4d";
    let table = [
        (
            "vote GROUP 1 maybe",
            "choice \"maybe\" is not one of yes, no, abstain",
        ),
        ("vote GROUP -1 yes", "unexpected argument '-1'"),
        ("vote group 1 yes", "write an address such as wasm1…"),
        ("propose GROUP", "--title"),
        (
            "propose GROUP --title T --text a --text-file b",
            "cannot be used with",
        ),
        ("propose GROUP --title T --by-decision", "--upstream"),
        (
            "document adopt GROUP purpose F --title T --uri U --answer 3=",
            "write REQUIREMENT=AGREEMENT",
        ),
        (
            "seat change GROUP 1 --standing guest",
            "choose from core, contributor, observer",
        ),
        (
            "propose GROUP --title T --spend GROUP",
            "write ADDRESS:AMOUNT",
        ),
        ("propose GROUP --title T --action {}", "action \"{}\""),
        (
            "group create --preset mob",
            "preset \"mob\" is not one of equal-partnership",
        ),
        (
            "group create --rule mob",
            "choose from majority, equal-partners",
        ),
        ("group show GROUP --all", "--proposals"),
        ("execute GROUP 1 --fan-out --roll-up", "cannot be used with"),
        (
            "join GROUP GROUP --lead-time soon",
            "write numbers with units",
        ),
        ("keys new ../evil", "key name ../evil is not"),
        ("localnet --accounts 10001", "10001 is not in 0..=10000"),
        (
            "relay duties --state lost",
            "choose from planned, running, done, failed",
        ),
        ("relay replay --from 0", "0 is not in 1.."),
        ("relay retry", "<KEY>"),
    ];
    for (line, part) in table {
        let line = format!("folkmoot {line}").replace("GROUP", group);
        let error = Cli::try_parse_from(line.split(' '))
            .unwrap_err()
            .to_string();
        assert!(error.contains(part), "{line}: {error}");
    }
}
