//! Lists of people as address books, mail programs and other membership software export them.

use folkmoot_input::members::{Fault, MemberList, Notice};

#[test]
fn the_same_people_are_read_from_every_export() {
    for list in [
        "First Name,Middle Name,Last Name,Phonetic First Name,Labels,E-mail 1 - Label,E-mail 1 - Value\n\
         Ida,May,Roß,,* myContacts,* Home,ida@example.org ::: ida@example.net\nSeán,,O'Neil,,,* Work,s.o'neil+x@example.org",
        "Group,User,User name,User email,Admin\n7,15,Ida Roß,ida@example.org,false\n7,16,Seán O'Neil,s.o'neil+x@example.org,false",
        "Vorname;Name;E-Mail\nIda;Roß;ida@example.org\nSeán;O'Neil;s.o'neil+x@example.org",
        "Nom;Prénom;Adresse électronique\nRoß;Ida;ida@example.org\nO'Neil;Seán;s.o'neil+x@example.org",
        "First name,Name,Email\nIda,Ida Roß,ida@example.org\nSeán,Seán O'Neil,s.o'neil+x@example.org",
        "Nr;Jäsen;Kunta;Sähköposti\n1;Ida Roß;Oulu;ida@example.org\n2;Seán O'Neil;Turku;s.o'neil+x@example.org",
        "17,Ida Roß,ida@example.org,0161 496 0000\n18,Seán O'Neil,s.o'neil+x@example.org,0161 496 0001",
        "To: \"Ida Roß\" <ida@example.org>; Seán\n O'Neil <s.o'neil+x@example.org>",
        "Ida Roß <ida@example.org>, Seán O'Neil <s.o'neil+x@example.org>",
        "BEGIN:VCARD\r\nVERSION:4.0\r\nFN:Ida\r\n  Roß\r\nEMAIL;PREF=2:old@example.org\r\nitem1.EMAIL;PREF=1:ida@example.org\r\nEND:VCARD\r\n\
         BEGIN:VCARD\r\nVERSION:2.1\r\nN;ENCODING=QUOTED-PRINTABLE:O'Neil;Se=C3=\r\n=A1n;;;\r\nEMAIL;INTERNET:s.o'neil+x@example.org\r\nEND:VCARD",
    ] {
        let read = MemberList::parse(list).members();
        let (members, _) = read.unwrap_or_else(|problems| panic!("{list}\n{problems:?}"));
        let read = members
            .iter()
            .map(|one| (&*one.name, one.email.as_deref().unwrap()));
        let expected = [
            ("Ida Roß", "ida@example.org"),
            ("Seán O'Neil", "s.o'neil+x@example.org"),
        ];
        assert_eq!(read.collect::<Vec<_>>(), expected, "{list}");
    }
}

#[test]
fn an_unclear_list_gets_one_error_and_a_nameless_row_is_named() {
    for (list, line, fault) in [
        (
            "A,B,C\nIda Roß,Old Town,m1@example.org\nAl Bell,New Mills,m2@example.org",
            1,
            Fault::UnknownColumns,
        ),
        (
            "Email Address,First Name,Last Name\nida@example.org,Ida,Roß\nal@example.org,,",
            3,
            Fault::EmailWithoutName,
        ),
        (
            "Ida <ida@example.org>, Al <al@example.org>, Jo <jo@example>",
            1,
            Fault::NoWallet,
        ),
    ] {
        let problems = MemberList::parse(list).members().unwrap_err();
        let found = problems
            .into_iter()
            .map(|problem| (problem.line, problem.fault));
        assert_eq!(found.collect::<Vec<_>>(), [(line, fault)], "{list}");
    }
}

#[test]
fn lapsed_and_repeated_rows_are_named() {
    let list = MemberList::parse(
        "Name,Email,Status,Is Deceased,Expires\nIda Roß,ida@example.org,Current,0,2027-01-31\n\
         Al Bell,al@example.org,Expired,0,\nJo Kerr,jo@example.org,,1,\nIda Ross,JO@example.org,,,30/06/2026",
    );
    let repeats = [
        Notice::RepeatedNames(vec![2, 5]),
        Notice::SharedAddresses(vec![4, 5]),
    ];
    assert_eq!(list.repeated_invitees(), repeats);
    let (members, notices) = list.members().unwrap();
    assert!(notices.contains(&Notice::Lapsed(vec![3, 4])), "{notices:?}");
    let end_of_2026 = 1_798_675_200;
    let lapses = members
        .iter()
        .map(|one| one.lapse(end_of_2026).unwrap_or_default());
    assert_eq!(
        lapses.collect::<Vec<_>>(),
        ["", "Expired", "Is Deceased: 1", "2026-06-30"]
    );
}

#[test]
fn standings_are_not_taken_for_names() {
    let list = "Email,Standing\nida@example.org,core\nal@example.org,observer";
    let read = MemberList::parse(list).members();
    assert!(read.is_err(), "{read:?}");
}

#[test]
fn a_vcards_name_is_decoded_only_as_the_card_declares() {
    let read = |charset: &str| {
        let card = format!(
            "BEGIN:VCARD\nVERSION:2.1\nFN{charset};ENCODING=QUOTED-PRINTABLE:Ji=F8=ED\nEMAIL:j@example.org\nEND:VCARD"
        );
        MemberList::parse(&card).members()
    };
    assert_eq!(read(";CHARSET=windows-1250").unwrap().0[0].name, "Jiří");
    assert_eq!(read("").unwrap_err()[0].fault, Fault::Encoding);
}
