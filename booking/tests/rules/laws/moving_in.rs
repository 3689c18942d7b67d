//! The house moves in from another system, with unpaid orders and gift vouchers.

use booking::Added;
use booking::command::{ImportGift, ImportGifts, ImportOrder, ImportOrders, ImportShowtime, ImportTicket, NewGift};
use booking::finance::books::tenders::Method;
use booking::ids::{GiftId, OrderId};
use booking::selling::orders::{Buyer, TicketPlace};
use seeded::Rng;

use super::story::Story;
use super::{DATES, showtime};
use crate::box_office::{CLERK, PLAN, euros, paying};
use crate::fixture::SHOP;

/// In cents.
const PRICE: i64 = 3_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum MovingAction {
    ImportVoucher,
    ImportUnpaid,
    PayDebt,
    RefundImported,
}

impl Story {
    pub(super) fn move_in(&mut self, action: MovingAction, rng: &mut Rng) {
        let owing = self.world.debts.keys().nth(rng.index(self.world.debts.len())).copied();
        match (action, owing) {
            (MovingAction::ImportVoucher, _) => self.import_voucher(rng),
            (MovingAction::ImportUnpaid, _) | (_, None) => self.import_unpaid(rng),
            (MovingAction::PayDebt, Some(id)) => {
                let amount = self.house.state().unpaid(SHOP, id) / rng.choose(&[1, 2]);
                if self.house.office.pay_invoice(id, paying(&[(Method::Cash, Some(amount), "")])).is_ok() {
                    *self.world.repaid.entry(id).or_default() += amount;
                }
            }
            (MovingAction::RefundImported, Some(id)) => {
                let order = self.house.office.latest(id);
                drop(self.house.office.refund(&order, &[rng.index(order.tickets.len())], false));
                self.pay_out(id);
            }
        }
    }

    /// Customers spend it like any other.
    fn import_voucher(&mut self, rng: &mut Rng) {
        let (id, balance) = (self.house.office.next_id(), euros(rng.choose(&[500, 9_000])));
        let gift = NewGift { id: GiftId(id), code: format!("OLD{id}").into() };
        let row = ImportGift { gift, had_code: true, balance, note: "".into(), is_blocked: false, customer: None };
        self.house.apply(CLERK, ImportGifts { organization: SHOP, rows: vec![row] }).unwrap();
        self.require(8, self.house.state().available_gift_balance(GiftId(id)) == balance.amount, || {
            "a balance is lost".into()
        });
    }

    fn import_unpaid(&mut self, rng: &mut Rng) {
        let (id, date) = (OrderId(self.house.office.next_id()), showtime(rng.index(DATES)));
        let ticket = |nth: u32| {
            let seat = self.house.next_seat + nth;
            ImportTicket {
                code: seat.into(),
                showtime: 0,
                place: TicketPlace::Seat(seat),
                ticket_type: 0,
                price: PRICE,
            }
        };
        let (tickets, debt) = (vec![ticket(1), ticket(2)], rng.choose(&[1_000, PRICE + 1_000, 2 * PRICE]));
        self.house.next_seat += 2;
        let order = ImportOrder { number: "".into(), buyer: Buyer::default(), tickets, unpaid: Added(Some(debt)) };
        let prices_version = self.house.state().showtime(date).unwrap().prices_version;
        let command = ImportOrders {
            organization: SHOP,
            first: id,
            source: "old.csv".into(),
            showtimes: vec![ImportShowtime { showtime: date, plan: PLAN, prices_version }],
            orders: vec![order],
            completions: Added(None),
        };
        if self.house.apply(CLERK, command).is_ok() {
            self.world.debts.insert(id, debt);
            self.require(7, self.house.state().unpaid(SHOP, id) == debt, || "a debt is lost".into());
        }
    }
}
