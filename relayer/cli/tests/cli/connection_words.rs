//! The command line calls the channel between two sites a connection, as the web app does.

use super::harness::assert_has;
use super::serve::site::Site;

#[test]
fn help_and_reports_say_connection() {
    let site = Site::start();
    assert_has(
        &site.text(&["site", "links", "--help"]),
        &["Switch connections", "Restart a connection"],
    );
    assert_has(
        &site.text(&["site", "links", "off"]),
        &["Connections with other sites are switched off"],
    );
}
