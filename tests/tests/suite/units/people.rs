//! The keys and ballots of a story's people.

use folkmoot_api::wallet::Wallet;
use folkmoot_chain::{Checksum, LocalSigner, Signer};
use folkmoot_rules::{BallotFields, Choice, ProposalId, ethereum_address};
use folkmoot_stories::internal::BallotSubject;
use folkmoot_stories::{Account, Person, Setting, TimeScale};
use k256::ecdsa::{RecoveryId, Signature, VerifyingKey};

fn setting(edition: &str) -> Setting {
    Setting {
        chain_id: "folkmoot-local-1".to_owned(),
        prefix: "wasm".to_owned(),
        denom: "ustake".to_owned(),
        code_id: 1,
        checksum: Checksum([0; 32]),
        time: TimeScale::REAL,
        edition: edition.to_owned(),
        pocket_money: 100,
    }
}

#[test]
fn a_name_always_makes_the_same_key_and_no_other_name_does() {
    let [joe, again] = [(); 2].map(|()| Person::cosmos("Joe", &setting("")).unwrap());
    assert_eq!(joe.wallet(), again.wallet());
    let bob = Person::cosmos("Bob", &setting("")).unwrap();
    assert_ne!(joe.wallet(), bob.wallet());
    let later = Person::cosmos("Joe", &setting("another telling")).unwrap();
    assert_ne!(joe.wallet(), later.wallet());
    assert!(joe.account().unwrap().address.starts_with("wasm1"));
    let stored = Account::secret("Joe", "").unwrap();
    let loaded = LocalSigner::from_hex(&stored).unwrap();
    assert_eq!(
        loaded.address("wasm").unwrap(),
        joe.account().unwrap().address
    );
}

#[test]
fn a_signed_ballot_recovers_its_signer() {
    let bob = Person::ethereum("Bob", &setting("")).unwrap();
    let subject = BallotSubject {
        chain_id: "folkmoot-local-1".to_owned(),
        group: "wasm1group".to_owned(),
        proposal: ProposalId(7),
        title: "Barbecue".to_owned(),
        content_hash: [3; 32],
        deadline: 1_900_000_000,
    };
    let ballot = bob.sign(&subject, Choice::No).unwrap().unwrap();
    let bytes = ballot.signatures[0].signature.as_slice();
    let digest = BallotFields {
        chain: "folkmoot-local-1",
        group: "wasm1group",
        proposal: ProposalId(7),
        title: "Barbecue",
        content_hash: [3; 32],
        choice: "no",
        reason: "",
        revision: 1,
        expires: 1_900_000_000,
    }
    .eip712_digest();
    let signature = Signature::from_slice(&bytes[..64]).unwrap();
    let recovery = RecoveryId::from_byte(bytes[64] - 27).unwrap();
    let key = VerifyingKey::recover_from_prehash(&digest, &signature, recovery).unwrap();
    let address = ethereum_address(key.to_encoded_point(false).as_bytes()).unwrap();
    assert_eq!(
        bob.wallet(),
        Wallet::Ethereum(format!("0x{}", hex::encode(address)))
    );
    let joe = Person::cosmos("Joe", &setting("")).unwrap();
    assert_eq!(joe.sign(&subject, Choice::Yes).unwrap(), None);
}
