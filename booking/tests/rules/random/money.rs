//! Random prices and vouchers for the random commands.

use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::{EarlyPrice, Fee, FeeAmount, Per, Prices, Tax, TicketType};
use booking::command::{AreaTickets, CreateVouchers, DeleteVoucher, PlaceHold, SeatType, TypeQuantity, UpdateVoucher};
use booking::finance::money::Money;
use booking::ids::{EventId, ShowtimeId, VoucherId};
use booking::selling::promo_codes::{VoucherDetails, VoucherScope};
use booking::{Command, State};
use seeded::Rng;

use super::{Generator, recent_id};

const CODES: [&str; 5] = ["friend", "FRIEND", "press", "block", "nobody"];
const TYPES: [&str; 4] = ["adult", "child", "vip", "none"];

fn named_ticket_type(rng: &mut Rng, id: &str, now_ms: u64) -> TicketType {
    let early = rng.one_in(3).then(|| EarlyPrice {
        until_ms: now_ms + rng.below(200_000),
        price: amount(rng),
        tickets: booking::Added(None),
    });
    TicketType {
        id: id.into(),
        name: id.into(),
        early: early.into_iter().collect(),
        hidden: id == "vip",
        min_per_order: if rng.one_in(8) { 2 } else { 1 },
        max_per_order: if rng.one_in(8) { 3 } else { 50 },
        ..TicketType::unnamed(amount(rng))
    }
}

/// An amount in cents, usually not a round one.
fn amount(rng: &mut Rng) -> i64 {
    rng.below(5_003).cast_signed()
}

/// New random prices for the same tiers.
pub(super) fn prices(rng: &mut Rng, old: &Prices, now_ms: u64) -> Prices {
    let mut prices = old.clone();
    for tier in &mut prices.tiers {
        tier.fees = amount(rng) / 10;
        tier.types = if rng.one_in(3) {
            vec![TicketType::unnamed(amount(rng))]
        } else {
            TYPES[..3].iter().map(|id| named_ticket_type(rng, id, now_ms)).collect()
        };
    }
    let fee = |rng: &mut Rng, name: &str, per| Fee {
        name: name.into(),
        per,
        amount: if rng.one_in(2) {
            FeeAmount::Absolute(amount(rng) / 10)
        } else {
            FeeAmount::Share(rng.below(2_000) as u32)
        },
    };
    prices.fees = Vec::new();
    for (name, per) in [("booking", Per::Ticket), ("order", Per::Order), ("service", Per::Order)] {
        if rng.one_in(2) {
            prices.fees.push(fee(rng, name, per));
        }
    }
    let included = rng.one_in(2);
    let tax = |rng: &mut Rng, name: &str| Tax {
        name: name.into(),
        rate: rng.below(2_500) as u32,
        included,
        on_tickets: true,
        on_fees: rng.one_in(2),
        kind: booking::Added(None),
    };
    prices.taxes = Vec::new();
    for name in ["VAT", "city"] {
        if rng.one_in(2) {
            prices.taxes.push(tax(rng, name));
        }
    }
    prices
}

pub(super) fn code(rng: &mut Rng) -> Option<Box<str>> {
    rng.one_in(4).then(|| rng.choose(&CODES).into())
}

pub(super) fn ticket_type(rng: &mut Rng) -> Option<Box<str>> {
    rng.one_in(4).then(|| rng.choose(&TYPES).into())
}

pub(super) fn seat_types(rng: &mut Rng, seats: &[u32]) -> Vec<SeatType> {
    let mut types = Vec::new();
    for seat in seats {
        types.extend(ticket_type(rng).map(|ticket_type| SeatType { seat: *seat, ticket_type }));
    }
    types
}

pub(super) fn best_types(rng: &mut Rng, quantity: u32) -> Vec<TypeQuantity> {
    let mut types = Vec::new();
    if quantity > 1 && rng.one_in(4) {
        types.push(TypeQuantity { ticket_type: "adult".into(), quantity: 1 });
        types.push(TypeQuantity { ticket_type: rng.choose(&TYPES).into(), quantity: quantity - 1 });
    }
    types
}

fn voucher_details(rng: &mut Rng, state: &State) -> VoucherDetails {
    let money = |rng: &mut Rng| Money { amount: amount(rng) / 2, currency: "EUR".parse().unwrap() };
    let discount = match rng.below(4) {
        0 => None,
        1 => Some(Discount::Share(rng.below(10_001) as u32)),
        2 => Some(Discount::Amount(money(rng))),
        _ => Some(Discount::Fixed(money(rng))),
    };
    let per = if rng.one_in(2) { Per::Order } else { Per::Ticket };
    let random_limit = |rng: &mut Rng, max| rng.one_in(2).then(|| rng.below(max) as u32);
    let blocks: Vec<_> = (1..5).flat_map(|s| state.blocks_of(ShowtimeId(s))).map(|b| b.id).collect();
    VoucherDetails {
        note: "".into(),
        discount: discount.map(|discount| (discount, per)),
        scope: VoucherScope {
            events: if rng.one_in(6) { vec![EventId(1)] } else { Vec::new() },
            showtimes: if rng.one_in(4) { vec![ShowtimeId(1)] } else { Vec::new() },
            tiers: if rng.one_in(4) { vec!["front".into()] } else { Vec::new() },
            ticket_types: if rng.one_in(4) { vec!["child".into(), "vip".into()] } else { Vec::new() },
        },
        unlocks: rng.one_in(2),
        block: (!blocks.is_empty() && rng.one_in(2)).then(|| rng.choose(&blocks)),
        max_uses: random_limit(rng, 20),
        max_uses_per_buyer: random_limit(rng, 4),
        max_tickets: random_limit(rng, 6),
        from_ms: None,
        until_ms: rng.one_in(4).then(|| state.now_ms() + rng.below(200_000)),
    }
}

impl Generator {
    /// Changes a hold request to ask for places of a block, with a voucher that unlocks the block.
    pub(super) fn unlock_block(&mut self, state: &State, c: &mut PlaceHold) {
        let unlocking = state.vouchers(VoucherId(0)).filter_map(|v| Some((v, state.block(v.details.block?)?)));
        let unlocking: Vec<_> = unlocking.collect();
        if unlocking.is_empty() {
            return;
        }
        let (voucher, block) = self.rng.choose(&unlocking);
        c.showtime = block.showtime;
        c.plan = state.showtime(block.showtime).unwrap().details.plan;
        c.best = None;
        c.types.clear();
        c.voucher = Some(voucher.code.clone());
        c.seats.truncate(self.rng.below(2) as usize);
        c.seats.extend(block.seats.iter().take(2).filter(|_| !self.rng.one_in(5)));
        c.areas.clear();
        let quantity = 1 + self.rng.below(3) as u32;
        c.areas.extend(block.areas.first().map(|a| AreaTickets { area: a.area, quantity, ticket_type: None }));
    }

    /// A command that creates, updates or deletes a voucher.
    pub(super) fn vouchers(&mut self, state: &State) -> Command {
        let organization = self.organization();
        let details = Box::new(voucher_details(&mut self.rng, state));
        let known: Vec<VoucherId> = state.vouchers(VoucherId(0)).map(|v| v.id).collect();
        let id = if known.is_empty() || self.rng.one_in(5) {
            VoucherId(recent_id(&mut self.rng, self.last_id))
        } else {
            self.rng.choose(&known)
        };
        match self.rng.below(6) {
            0 => Command::DeleteVoucher(DeleteVoucher { organization, id }),
            1 | 2 => {
                let expected = state.voucher(id).map_or(0, |v| v.version);
                Command::UpdateVoucher(Box::new(UpdateVoucher { organization, id, expected, details }))
            }
            _ => {
                let codes = (0..=self.rng.below(3)).map(|_| self.rng.choose(&CODES).into()).collect();
                let first = VoucherId(self.last_id);
                Command::CreateVouchers(Box::new(CreateVouchers { first, organization, codes, details }))
            }
        }
    }
}
