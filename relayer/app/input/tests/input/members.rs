use folkmoot_api::msg::{SeatSpec, Standing};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_input::members::{Column, Fault, MemberList, Notice};

type Read = Result<(Vec<SeatSpec>, Vec<Notice>), Vec<(usize, Fault)>>;

fn wallet(number: usize) -> String {
    format!("0x{number:040x}")
}

/// Reads a list in which `$1`, `$2` and `$3` stand for wallets.
fn read(list: &str) -> Read {
    let text = (1..=3).fold(list.to_owned(), |text, number| {
        text.replace(&format!("${number}"), &wallet(number))
    });
    let holder = |cell: &str| match cell.len() {
        42 => Ok(Holder::person(vec![Wallet::Ethereum(cell.to_owned())])),
        _ => Err("mistyped".to_owned()),
    };
    MemberList::parse(&text).seats(holder).map_err(|problems| {
        let problems = problems.into_iter();
        problems
            .map(|problem| (problem.line, problem.fault))
            .collect()
    })
}

#[track_caller]
fn check(list: &str, names: &[&str], notices: &[Notice]) {
    let (seats, noticed) = read(list).unwrap_or_else(|problems| panic!("{list:?}: {problems:?}"));
    let seats = seats
        .iter()
        .map(|seat| (&*seat.name, seat.holder.keys().concat()));
    let expected = (1..)
        .zip(names)
        .map(|(number, name)| (*name, wallet(number)));
    assert_eq!(
        seats.collect::<Vec<_>>(),
        expected.collect::<Vec<_>>(),
        "{list:?}"
    );
    assert_eq!(noticed, notices, "{list:?}");
}

fn ignored(headings: &[&str]) -> Notice {
    let column = |heading: &&str| match heading.parse() {
        Ok(number) => Column::Number(number),
        Err(_) => Column::Heading((*heading).to_owned()),
    };
    Notice::IgnoredColumns(headings.iter().map(column).collect())
}

#[test]
fn the_same_members_are_read_from_every_layout() {
    for list in [
        "# founders\nAnn Lee=$1\n\n José = $2 \n",
        "name,wallet\r\nAnn Lee,$1\r\nJosé,$2\r\n",
        "\u{feff}sep=;\nWALLET ; Full name\n$1;Ann Lee\n;\n$2;José",
        "\tName\tWallet (required)\t\n\tAnn Lee\t$1\t\n\tJo\u{ad}sé\t$2\u{200b}\t",
        "\"Name\", \"Address\"\n\"Ann\nLee\", '$1\nJosé,=\"$2\"",
        "Nombre;Apellidos;Cartera\nAnn;Lee;$1\nJosé;;$2",
        "| name | wallet |\n|---|---|\n| Ann Lee | $1 |\n| José | $2 |",
        "Ann Lee\t$1\nJosé $2",
        "```csv\nAnn Lee,$1\nJosé,$2,core\n```",
        "\"Ann Lee\", $1,\n$2; José",
        "\"Ann Lee\" \"$1\"\nJosé,$2",
    ] {
        check(list, &["Ann Lee", "José"], &[]);
    }
}

#[test]
fn punctuation_in_names_is_kept() {
    for (list, name) in [
        ("Ann \"Red\"\t$1", "Ann \"Red\""),
        ("\"Red\" Ann\t$1", "\"Red\" Ann"),
        ("Lee, Ann; \"Red\"=$1", "Lee, Ann; \"Red\""),
        ("\"Lee; Ann\",$1", "Lee; Ann"),
        ("=1+1\t$1", "=1+1"),
        ("0xAnn $1", "0xAnn"),
        ("name,wallet\n\"'+Ann, \"\"Red\"\"\",$1", "+Ann, \"Red\""),
        ("name,wallet\n\"#1 Bakery\",$1", "#1 Bakery"),
    ] {
        check(list, &[name], &[]);
    }
}

#[test]
fn whatever_is_left_out_or_assumed_is_reported() {
    use Notice::{JoinedNames, SkippedLines, SkippedWallets, UnusedEmails};
    for (list, name, notice) in [
        (
            "Members 2027,\n,\nname,wallet\nAnn,$1\n# left\nname,wallet",
            "Ann",
            SkippedLines(vec![1, 5, 6]),
        ),
        ("Ann=$1\n#Bob=$2", "Ann", SkippedWallets(vec![2])),
        (
            "#1 Fan=$2\nname,wallet\nAnn,$1",
            "Ann",
            SkippedWallets(vec![1]),
        ),
        (
            "#,name,wallet,status\n#1,Ann,$1,paid,late",
            "Ann",
            ignored(&["#", "status", "5"]),
        ),
        (
            "name,address,wallet\nAnn,\"1 High St\nLeeds, UK\",$1",
            "Ann",
            ignored(&["address"]),
        ),
        (
            "full name,surname,wallet\nAnn Lee,Lee,$1",
            "Ann Lee",
            ignored(&["surname"]),
        ),
        (
            "name,E-Mail,wallet\nAnn,ann@example.org,$1",
            "Ann",
            UnusedEmails,
        ),
        ("Ann Lee\tann@example.org\t$1", "Ann Lee", UnusedEmails),
        ("Ann Lee <ann@example.org> $1", "Ann Lee", UnusedEmails),
        ("Ann\tLee\t$1", "Ann Lee", JoinedNames(vec![1])),
        ("Lee, Ann, $1", "Lee, Ann", JoinedNames(vec![1])),
    ] {
        check(list, &[name], &[notice]);
    }
}

#[test]
fn standings_and_weights_are_read_under_their_usual_headings() {
    for list in [
        "name,wallet,standing,fixed_weight\nAnn,$1,Core,5\nBob,$2,OBSERVER,",
        "Name;Wallet;Status;Weight\nAnn;$1;;5,00\nBob;$2;observer;0",
    ] {
        let seats = read(list).unwrap().0;
        let seats: Vec<_> = seats
            .iter()
            .map(|seat| (seat.standing, seat.weight))
            .collect();
        assert_eq!(
            seats,
            [(Standing::Core, Some(5)), (Standing::Observer, None)]
        );
    }
    let seat = &read("Bob\tobserver\t$1").unwrap().0[0];
    assert_eq!((&*seat.name, seat.standing), ("Bob", Standing::Observer));
}

#[test]
fn a_doubtful_row_is_refused_with_its_line() {
    for (list, line, fault) in [
        (
            "name,wallet,note\nAnn,$1,\"new\nBob,$2,\nCleo,$3,",
            2,
            Fault::OpenQuote,
        ),
        (
            "name,wallet,note\nAnn,$1,\"new\nBob,$2,\"old\"",
            2,
            Fault::OpenQuote,
        ),
        (
            "name,wallet,note\nAnn,$1,\"new\nBob,$2,6 ft 2\"",
            2,
            Fault::OpenQuote,
        ),
        ("name,wallet\nAnn,$1\n#Bob,$2", 3, Fault::Commented),
        ("Ann\t$1\n#Bob\t$2", 2, Fault::Commented),
        ("Me, $1\nname\twallet\nBob\t$2", 1, Fault::AboveHeadings),
        ("Ann\t020 7946 0000\t$1", 1, Fault::NeedsHeadings),
        ("Ann\tLee\tLeeds\t$1", 1, Fault::NeedsHeadings),
        ("Ann\t$1\towes rent", 1, Fault::NeedsHeadings),
        ("Ann $1 owes rent", 1, Fault::NeedsHeadings),
        ("Ann\tann@example.org\tLeeds\t$1", 1, Fault::NeedsHeadings),
        ("Ann, $1, $2", 1, Fault::NeedsHeadings),
        ("Bob observer $1", 1, Fault::NeedsHeadings),
        ("Bob +44 7700 900123 $1", 1, Fault::NeedsHeadings),
        (
            "name,wallet\nBob bob＠example.org,$1",
            2,
            Fault::EmailInName,
        ),
        ("name,wallet\nBob bob@example,$1", 2, Fault::EmailInName),
        ("wallet,name\n$1,Lee, Ann", 2, Fault::ExtraCells),
        (
            "name,wallet\nAnn (ann@example.org),$1",
            2,
            Fault::EmailInName,
        ),
        ("ann@example.org=$1", 1, Fault::EmailInName),
        (
            "name,wallet\n\"Ann\nLee\",$1\nB\u{202e}ob,$2",
            4,
            Fault::HiddenInName,
        ),
        ("ann@example.org\t$1", 1, Fault::EmailWithoutName),
        ("Ann=$1\nBob", 2, Fault::NoWallet),
        ("name,email\nAnn,ann@example.org", 2, Fault::NoWallet),
        ("Ann=0x12", 1, Fault::Wallet("mistyped".to_owned())),
        ("Ann=$1\nBob=$2\n\nEve=$1", 4, Fault::Duplicate { first: 1 }),
        (
            "name,wallet,status\nAnn,$1,observer\nBob,$2,left",
            3,
            Fault::Standing("left".to_owned()),
        ),
        (
            "name;wallet;weight\nAnn;$1;2\nBob;$2;1,000",
            3,
            Fault::Weight("1,000".to_owned()),
        ),
    ] {
        assert_eq!(read(list), Err(vec![(line, fault)]), "{list:?}");
    }
}

#[test]
fn a_list_may_have_email_addresses_instead_of_wallets() {
    for list in [
        "First name,Last name,Email address\nAnn,Lee,ann@example.org",
        "Ann Lee\tann@example.org",
        "\"Ann Lee\" <ann@example.org>",
    ] {
        let (members, notices) = MemberList::parse(list).members().unwrap();
        let read: Vec<_> = members
            .iter()
            .map(|one| (&*one.name, one.email.as_deref()))
            .collect();
        assert_eq!(read, [("Ann Lee", Some("ann@example.org"))], "{list:?}");
        assert_eq!(notices, []);
    }
}

#[test]
fn a_surname_is_joined_to_the_name_once() {
    for (list, name) in [
        ("name,surname,wallet\nAnn,Lee,$1", "Ann Lee"),
        ("Last name,Name,Wallet\nLee,Ann,$1", "Ann Lee"),
        ("name,surname,wallet\nAnn Lee,Lee,$1", "Ann Lee"),
        ("nombre,apellidos,cartera\nAna,Gil Paz,$1", "Ana Gil Paz"),
        (
            "Nombre;Apellido 1;Apellido 2;Cartera\nAna;Gil;Gil;$1",
            "Ana Gil Gil",
        ),
    ] {
        check(list, &[name], &[]);
    }
}

#[test]
fn an_unquoted_comma_in_a_name_is_reported_as_extra_cells() {
    for list in [
        "name,wallet\nLee, Ann,$1",
        "name,address\nLee, Ann,$1",
        "name,email,wallet\nLee, Ann,ann@example.org,$1",
        "name,wallet,standing\nLee, Ann,$1,",
        "wallet,name,note\n$1,Lee, Ann,new",
        "name,email\nLee, Ann,ann@example.org",
    ] {
        assert_eq!(read(list), Err(vec![(2, Fault::ExtraCells)]), "{list:?}");
    }
    check("name,wallet\n\"Lee, Ann\",$1,", &["Lee, Ann"], &[]);
    check("wallet,name\n$1,Ann,", &["Ann"], &[]);
}

#[test]
fn spaces_do_not_hide_an_email_address() {
    for name in [
        "Ann ann@x .org",
        "Ann ann@x. org",
        "Ann ann @ x.org",
        "Ann@X .org",
    ] {
        let list = format!("name,wallet\n{name},$1");
        assert_eq!(read(&list), Err(vec![(2, Fault::EmailInName)]), "{name}");
    }
    for name in ["Ann @ St. Mary", "Ann @ann.example.org"] {
        check(&format!("name,wallet\n{name},$1"), &[name], &[]);
    }
}

#[test]
fn a_member_group_may_have_an_at_sign_in_its_name() {
    let is_read = |name: &str, holder: &str| {
        let list = format!("name,wallet\n{name},{holder}");
        MemberList::parse(&list).members().is_ok()
    };
    let group = format!("group:{}@3d", wallet(1));
    assert!(is_read("bikes@work", &group));
    assert!(!is_read("bikes@work.org", &group));
    assert!(!is_read("bikes@work", &wallet(1)));
}

#[test]
fn a_second_table_beside_the_first_is_refused() {
    for (list, name, wallet) in [
        ("name,wallet,,name,wallet\nAnn,$1,,Bob,$2", 4, 5),
        ("Wallet;Name;Wallet 2;Name 2\n$1;Ann;$2;Bob", 4, 3),
    ] {
        let fault = Fault::SecondTable { name, wallet };
        assert_eq!(read(list), Err(vec![(1, fault)]), "{list:?}");
    }
    check("name,wallet,,name,wallet\nAnn,$1,,,", &["Ann"], &[]);
    check(
        "name,wallet,old wallet\nAnn,$1,$2",
        &["Ann"],
        &[ignored(&["old wallet"])],
    );
}

#[test]
fn an_observer_never_gets_a_vote_unnoticed() {
    let fault = Fault::StandingWithoutHeading {
        column: 3,
        value: "observer".to_owned(),
    };
    assert_eq!(
        read("name,wallet,\nAnn,$1,\nBob,$2,observer"),
        Err(vec![(3, fault)])
    );
    assert_eq!(
        read("name,wallet,status\nAnn,$1,Observers\nBob,$2,left"),
        Err(vec![(3, Fault::Standing("left".to_owned()))])
    );
    let notice = Notice::IgnoredStanding {
        line: 2,
        column: "notes".to_owned(),
        value: "Observer".to_owned(),
    };
    check(
        "name,wallet,notes\nAnn,$1,Observer",
        &["Ann"],
        &[ignored(&["notes"]), notice],
    );
}

#[test]
fn a_passkey_is_read_where_the_wallet_cell_is_empty() {
    check(
        "name,wallet,passkey\nAnn,$1,\nBob,,$2",
        &["Ann", "Bob"],
        &[],
    );
    check(
        "name,wallet,passkey\nAnn,$1,$3\nBob,,$2",
        &["Ann", "Bob"],
        &[ignored(&["passkey"])],
    );
    let fault = Fault::SecondTable { name: 3, wallet: 4 };
    assert_eq!(
        read("name,wallet,name,passkey\nAnn,,Bob,$2"),
        Err(vec![(1, fault)])
    );
}

#[test]
fn a_repeated_name_is_reported_with_its_rows() {
    check(
        "name,wallet\nAnn Lee,$1\nBob,$2\nann lee,$3",
        &["Ann Lee", "Bob", "ann lee"],
        &[Notice::RepeatedNames(vec![2, 4])],
    );
}

#[test]
fn a_refused_name_or_a_total_is_reported_by_its_cause() {
    let long = "é".repeat(51);
    for (name, fault) in [
        ("", Fault::Name),
        (long.as_str(), Fault::LongName(long.clone())),
        ("#REF!", Fault::ErrorAsName("#REF!".to_owned())),
        ("#N/A", Fault::ErrorAsName("#N/A".to_owned())),
    ] {
        let list = format!("wallet,name\n$1,{name}");
        assert_eq!(read(&list), Err(vec![(2, fault)]), "{name}");
    }
    assert_eq!(
        read("name,wallet\nAnn,$1\nTotal,1"),
        Err(vec![(3, Fault::NoWallet)])
    );
}
