//! A cluster stops when its successor opens sales, and only then.

use booking::command::rejection::Conflict;
use booking::command::{ChangeSuccession, EraseBuyer, SetRetention, SuccessionChange};
use booking::ids::OrderId;
use booking::operations::backups::lost_changes::{LossCount, LossTopic};
use booking::{Payload, Rejection, Request};

use crate::fixture::{self, SHOP};
use crate::harness::{FAST, Node, PLAN, SHOW, Site, wait_for};
use crate::histories::restore;

const TAKE_OVER: SuccessionChange = SuccessionChange::TakeOver { is_confirmed: true };

impl Node {
    async fn change(&self, change: SuccessionChange) -> Result<(), Rejection> {
        self.cluster.propose(None, Request::from_node(ChangeSuccession(change))).await.unwrap().outcome
    }

    /// Starts the shipper as a starting node does, and tries to sell at once.
    async fn sells_after_a_start(&mut self, site: &Site) -> bool {
        std::mem::take(&mut self.shipping).abort_all();
        self.ship(site, FAST);
        let hold = Request::from_node(fixture::place_hold(499, SHOW, PLAN, &[499]));
        self.cluster.propose_untyped(None, &hold).await.unwrap().outcome.is_ok()
    }

    async fn wait_for_lost_sales(&self, count: usize) {
        wait_for("the lost sales", async || (self.cluster.state().lost_sales().count() == count).then_some(())).await;
    }
}

async fn old_and_restored(site: &Site) -> (Node, Node) {
    let old = site.shipping_node().await;
    let at_ms = old.sell(0..2).await;
    old.wait_until_shipped().await;
    (old, restore(site, at_ms).await)
}

#[tokio::test]
async fn an_old_cluster_looks_before_it_sells_and_hands_over_its_last_sales() {
    let site = Site::new().await;
    let (mut old, new) = old_and_restored(&site).await;
    old.shipping.abort_all();
    old.sell(2..5).await;
    new.change(TAKE_OVER).await.unwrap();
    new.wait_until_shipped().await;
    wait_for("the note", async || site.files("takeovers").pop()).await;

    assert!(!old.sells_after_a_start(&site).await);
    new.wait_for_lost_sales(3).await;
    assert_eq!(site.orders_at(None).await, 2, "the successor's history is chosen");
}

#[tokio::test]
async fn the_later_log_is_repeated_or_counted_once_however_often_it_grows() {
    let site = Site::new().await;
    let (old, new) = old_and_restored(&site).await;
    let erase = EraseBuyer { organization: SHOP, email: "ada.lovelace@example.org".into(), after: OrderId(0) };
    old.must(erase.into_command()).await;
    for missing in 1..=2 {
        old.must(SetRetention { organization: SHOP, months: Some(24) }.into_command()).await;
        let expected = [
            (LossTopic::Erasures, LossCount { repeated: 1, missing: 0 }),
            (LossTopic::Settings, LossCount { repeated: 0, missing }),
        ];
        let report = || new.cluster.state().lost_sales_search()?.report.0.clone();
        wait_for("the report", async || report().filter(|now| now.counts == expected.into() && !now.has_gap)).await;
    }
    assert_eq!(&*new.cluster.state().order(OrderId(1)).unwrap().buyer.email, "");
}

#[tokio::test]
async fn a_copy_stops_nobody() {
    let site = Site::new().await;
    let (mut real, copy) = old_and_restored(&site).await;
    real.sell(2..3).await;
    copy.wait_for_lost_sales(1).await;
    let unconfirmed = copy.change(SuccessionChange::TakeOver { is_confirmed: false }).await;
    assert_eq!(unconfirmed, Err(Conflict::OtherClusterRunning.into()));
    copy.change(SuccessionChange::OpenAsCopy).await.unwrap();
    assert_eq!(copy.cluster.state().lost_sales().count(), 0, "the real cluster's orders are not its to refund");
    copy.sell(2..6).await;
    assert!(real.sells_after_a_start(&site).await);
    assert_eq!(site.orders_at(None).await, 3);
}

#[tokio::test]
async fn a_running_cluster_that_was_replaced_by_mistake_can_take_over_again() {
    let site = Site::new().await;
    let (real, trial) = old_and_restored(&site).await;
    for (winner, loser, seats) in [(&trial, &real, 2..4), (&real, &trial, 4..5)] {
        winner.change(TAKE_OVER).await.unwrap();
        wait_for("the other one stops", async || loser.cluster.state().replaced_by().cloned()).await;
        winner.sell(seats).await;
        winner.wait_until_shipped().await;
    }
    real.wait_for_lost_sales(2).await;
    assert_eq!(site.orders_at(None).await, 3);
}

#[tokio::test]
async fn a_backup_that_is_away_does_not_keep_sales_closed() {
    let site = Site::new().await;
    let mut node = site.shipping_node().await;
    std::fs::rename(site.folder(), site.home.path().join("unmounted")).unwrap();
    assert!(node.sells_after_a_start(&site).await);
}
