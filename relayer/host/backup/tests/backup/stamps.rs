//! Which changes make a running site open its databases again.

use std::fs;

use folkmoot_backup::inspection::FileStamps;

use super::site::Site;

#[tokio::test]
async fn a_write_a_short_key_and_a_lost_file_each_change_the_stamps() {
    let site = Site::new().await;
    let stamps = || FileStamps::read(&site.layout("home")).unwrap();

    let before = stamps();
    site.execute("home/folkmoot.pages.sqlite", "CREATE TABLE notes (text)");
    assert_ne!(stamps(), before);

    let before = stamps();
    fs::write(site.at("home/keys/relayer.age"), "").unwrap();
    assert_ne!(stamps(), before);

    let before = stamps();
    fs::remove_file(site.at("home/folkmoot.journal.sqlite")).unwrap();
    assert_ne!(stamps(), before);
}
