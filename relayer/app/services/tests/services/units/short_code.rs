//! The code that identifies a new key.

use folkmoot_api::wallet::Wallet;
use folkmoot_services::short_code::{normalised, short_code};

#[test]
fn a_code_is_read_however_it_was_written_down() {
    assert_eq!(normalised(" 7kq2 m9xd–o4tl\n"), "7KQ2M9XD04T1");
    let code = short_code(&Wallet::Ethereum("0xAB".into()));
    assert_eq!(
        (code.len(), &code),
        (14, &short_code(&Wallet::Ethereum("0xab".into())))
    );
}
