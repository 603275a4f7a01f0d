//! Reading the limits of a fee allowance.

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::v1beta1::Coin;
use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    AllowedMsgAllowance, BasicAllowance, PeriodicAllowance,
};
use cosmos_sdk_proto::cosmwasm::wasm::v1::MsgExecuteContract;
use cosmos_sdk_proto::prost::{Message, Name};
use folkmoot::internal::{Limits, limits};

fn any<M: Message + Name>(message: &M) -> Any {
    Any {
        type_url: M::type_url(),
        value: message.encode_to_vec(),
    }
}

fn coins(amount: u128) -> Vec<Coin> {
    vec![Coin {
        denom: "ustake".to_owned(),
        amount: amount.to_string(),
    }]
}

#[test]
fn allowances_of_each_kind_are_read() {
    let plain = BasicAllowance::default();
    assert_eq!(limits(&any(&plain), "ustake"), Some(Limits::default()));
    let limited = BasicAllowance {
        spend_limit: coins(500),
        expiration: None,
    };
    let found = limits(&any(&limited), "ustake").unwrap();
    assert_eq!(found.amount, Some(500));
    assert_eq!(limits(&any(&limited), "uatom").unwrap().amount, Some(0));
    let periodic = PeriodicAllowance {
        basic: Some(plain),
        period_spend_limit: coins(7),
        ..PeriodicAllowance::default()
    };
    let found = limits(&any(&periodic), "ustake").unwrap();
    assert_eq!((found.amount, found.is_periodic), (Some(7), true));
    for (message, excludes_calls) in [
        (MsgExecuteContract::type_url(), false),
        ("/cosmos.gov.v1.MsgVote".to_owned(), true),
    ] {
        let allowed = AllowedMsgAllowance {
            allowance: Some(any(&limited)),
            allowed_messages: vec![message],
        };
        let found = limits(&any(&allowed), "ustake").unwrap();
        assert_eq!(
            (found.amount, found.excludes_calls),
            (Some(500), excludes_calls)
        );
    }
    assert_eq!(limits(&Any::default(), "ustake"), None);
}
