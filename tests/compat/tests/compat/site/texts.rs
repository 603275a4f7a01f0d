//! Release 6a8c008 stored private texts before they were signed, without saying which were.

use super::hosted::Hosted;

#[test]
fn only_the_texts_that_nothing_refers_to_are_hidden_and_none_is_deleted() {
    let mut site = Hosted::of_release("6a8c008");
    let db = rusqlite::Connection::open(site.path("home/folkmoot.pages.sqlite")).unwrap();
    let abandon = "INSERT INTO private_texts (grp, hash, kind, salt, body, seat, at) VALUES (?, ?, 'text', '', 'Abandoned', 0, 1)";
    db.execute(abandon, [site.group("grocery"), &"ab".repeat(32)])
        .unwrap();
    let bodies = |condition: &str| -> Vec<String> {
        let mut query = db
            .prepare(&format!(
                "SELECT body FROM private_texts WHERE {condition} ORDER BY hash"
            ))
            .unwrap();
        let rows = query.query_map([], |row| row.get(0)).unwrap();
        rows.map(Result::unwrap).collect()
    };
    let before = bodies("kind != 'file'");
    assert_eq!(bodies("kind = 'file'"), ["RmxvdXIsIDQyLjgwCg=="]);
    site.start();
    site.run("register export @grocery --key ann");
    assert_eq!(bodies("hidden = 1"), ["Abandoned"]);
    assert_eq!(bodies("keep_until = 0 AND kind != 'file'"), before);
    // The receipt has moved to the file store, as bytes.
    let select = "SELECT content FROM private_texts JOIN file_index ON receipt = hash \
                  JOIN files ON files.file = file_index.id WHERE keep_until = 0";
    let receipt: Vec<u8> = db.query_row(select, [], |row| row.get(0)).unwrap();
    assert_eq!(receipt, b"Flour, 42.80\n");
}
