//! The WebSocket endpoint, with tendermint-rpc's requests and events.

use futures::{SinkExt, StreamExt};
use serde_json::Value;
use tendermint_rpc::client::Client;
use tendermint_rpc::endpoint::broadcast::tx_commit;
use tendermint_rpc::endpoint::{block, status, subscribe};
use tendermint_rpc::event::v0_38::DeEvent;
use tendermint_rpc::event::{Event, EventData};
use tendermint_rpc::query::{EventType, Query};
use tendermint_rpc::{Error, Request, Response};
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};

use crate::common::contract::Do;
use crate::common::{self, Draft, Net, every, execute, send};

struct Socket {
    stream: WebSocketStream<MaybeTlsStream<TcpStream>>,
    /// The messages that arrived while the test waited for another, oldest first.
    unread: Vec<Value>,
}

impl Socket {
    async fn open(net: &Net) -> Self {
        let (stream, _) = connect_async(net.handle.ws_url().as_str()).await.unwrap();
        Self {
            stream,
            unread: Vec::new(),
        }
    }

    async fn receive(&mut self, is_wanted: impl Fn(&Value) -> bool) -> String {
        loop {
            if let Some(place) = self.unread.iter().position(&is_wanted) {
                return self.unread.remove(place).to_string();
            }
            if let Message::Text(text) = self.stream.next().await.unwrap().unwrap() {
                self.unread.push(serde_json::from_str(&text).unwrap());
            }
        }
    }

    async fn call<R: Request>(&mut self, request: R) -> Result<R::Response, Error> {
        let text = request.into_json();
        let sent: Value = serde_json::from_str(&text).unwrap();
        self.stream.send(Message::text(text)).await.unwrap();
        R::Response::from_string(self.receive(|message| message["id"] == sent["id"]).await)
    }

    /// Returns the text of the query, which identifies its events.
    async fn subscribe(&mut self, query: Query) -> String {
        let query = query.to_string();
        self.call(subscribe::Request::new(query.clone()))
            .await
            .unwrap();
        query
    }

    async fn event(&mut self, query: &str) -> Event {
        let message = self.receive(|message| message["result"]["query"] == query);
        DeEvent::from_string(message.await).unwrap().into()
    }

    async fn close(mut self) {
        self.stream.close(None).await.unwrap();
    }
}

#[tokio::test]
async fn subscribers_get_blocks_and_transactions_in_order() {
    let net = Net::start().await;
    let (ann, ben) = (net.person(0), net.person(1));
    let mut client = Socket::open(&net).await;
    let blocks = client.subscribe(EventType::NewBlock.into()).await;
    let all = client.subscribe(EventType::Tx.into()).await;
    let of_ben = Query::from(EventType::Tx).and_eq("transfer.sender", ben.address.clone());
    let bens = client.subscribe(of_ben).await;
    for (from, to) in [(&ann, &ben), (&ann, &ben), (&ben, &ann)] {
        net.succeed(from, Draft::of(&send(from, &to.address, 5)))
            .await;
    }
    for height in 2..=4_u64 {
        let EventData::NewBlock {
            block,
            result_finalize_block,
            block_id,
        } = client.event(&blocks).await.data
        else {
            panic!("not a block")
        };
        let block = block.unwrap();
        assert_eq!(block.header.height.value(), height);
        assert_eq!(block.header.hash(), block_id.hash);
        assert_eq!(result_finalize_block.unwrap().tx_results.len(), 1);
    }
    for height in 2..=4_i64 {
        let event = client.event(&all).await;
        let EventData::Tx { tx_result } = event.data else {
            panic!("not a transaction")
        };
        assert_eq!(tx_result.height, height);
        let attributes = event.events.unwrap();
        assert_eq!(attributes["tm.event"], ["Tx"]);
        assert_eq!(attributes["tx.height"], [height.to_string()]);
        assert_eq!(
            attributes["message.action"],
            ["/cosmos.bank.v1beta1.MsgSend"]
        );
    }
    let EventData::Tx { tx_result } = client.event(&bens).await.data else {
        panic!("not a transaction")
    };
    assert_eq!(tx_result.height, 4);
    client.close().await;
}

#[tokio::test]
async fn methods_work_over_the_socket_too() {
    let net = Net::start().await;
    let (ann, ben) = (net.person(0), net.person(1));
    let mut client = Socket::open(&net).await;
    assert_eq!(
        client
            .call(status::Request)
            .await
            .unwrap()
            .sync_info
            .latest_block_height
            .value(),
        1
    );
    let bytes = net
        .sign(&ann, Draft::of(&send(&ann, &ben.address, 1)))
        .await;
    let done = client.call(tx_commit::Request::new(bytes)).await.unwrap();
    assert_eq!(done.height.value(), 2);
    assert!(
        client
            .call(block::Request::new(77_u32.into()))
            .await
            .is_err()
    );
    client.close().await;
}

#[tokio::test]
async fn subscribers_get_every_transaction_of_an_interval_block() {
    let net = Net::with(every(50)).await;
    let ann = net.person(0);
    let msg = common::instantiate(&ann, 1, &common::contract::Init::default(), None);
    let bytes = net.sign(&ann, Draft::of(&msg)).await;
    let made = net.client.broadcast_tx_commit(bytes).await.unwrap();
    let mut events = made
        .tx_result
        .events
        .iter()
        .filter(|event| event.kind == "instantiate");
    let counter = events.next().unwrap().attributes[0]
        .value_str()
        .unwrap()
        .to_owned();
    let mut client = Socket::open(&net).await;
    let told = client.subscribe(EventType::Tx.into()).await;
    let account = net.account(&ann.address).await;
    for offset in 0..20 {
        let draft = Draft::of(&execute(&ann, &counter, &Do::Increment { by: 1 }));
        let bytes =
            draft
                .sequence(account.sequence + offset)
                .sign(&ann, net.handle.chain_id(), &account);
        let sent = net.client.broadcast_tx_sync(bytes).await.unwrap();
        assert!(sent.code.is_ok(), "{}", sent.log);
    }
    for count in 1..=20 {
        let event = client.event(&told).await;
        assert_eq!(event.events.unwrap()["wasm.count"], [count.to_string()]);
    }
    client.close().await;
}
