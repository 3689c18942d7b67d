//! Parses and formats prices, fees, taxes, vouchers and receipts for the scenario language.

use std::fmt::Write as _;
use std::sync::Arc;

use booking::Command;
use booking::catalogue::prices::calculation::{Charge, Discount};
use booking::catalogue::prices::places::PricedPlaces;
use booking::catalogue::prices::{EarlyPrice, Fee, FeeAmount, Per, Prices, Tax, TicketType};
use booking::command::{CreateVouchers, DeleteVoucher, UpdateVoucher};
use booking::finance::money::Money;
use booking::ids::{BlockId, OrganizationId, ShowtimeId, VoucherId};
use booking::selling::promo_codes::{Voucher, VoucherDetails, VoucherScope};

use super::{Arguments, HoldId, OrderId, Runner, clock_ms, money, number};

fn cents(text: &str) -> i64 {
    let (whole, part) = text.split_once('.').unwrap_or((text, "00"));
    number::<i64>(whole) * 100 + number::<i64>(&format!("{part:0<2}"))
}

/// Parses a percentage such as `2.5%` into basis points.
fn basis_points(text: &str) -> Option<u32> {
    text.strip_suffix('%').map(|share| cents(share).unsigned_abs() as u32)
}

/// Adds ticket types to their tiers from a comma-separated list of `tier/type:20.00[:2-6][:hidden]`, where `2-6` is the
/// quantity allowed per order. `tier/type@11:00:15.00` adds an early price of 15.00 until 11:00.
pub(super) fn add_types(prices: &mut Prices, text: &str) {
    for item in text.split(',') {
        let (tier, rest) = item.split_once('/').unwrap();
        let tier = prices.tiers.iter_mut().find(|t| &*t.id == tier).unwrap();
        if let Some((id, rest)) = rest.split_once('@') {
            let (until, price) = rest.rsplit_once(':').unwrap();
            let ticket_type = tier.types.iter_mut().find(|t| &*t.id == id).unwrap();
            ticket_type.early.push(EarlyPrice {
                until_ms: clock_ms(until),
                price: cents(price),
                tickets: booking::Added(None),
            });
            continue;
        }
        let mut parts = rest.split(':');
        let id = parts.next().unwrap();
        let price = cents(parts.next().unwrap());
        let mut ticket_type = TicketType { id: id.into(), name: id.into(), ..TicketType::unnamed(price) };
        for word in parts {
            match word.split_once('-') {
                Some((min, max)) => (ticket_type.min_per_order, ticket_type.max_per_order) = (number(min), number(max)),
                None => ticket_type.hidden = word == "hidden",
            }
        }
        tier.types.retain(|t| !t.id.is_empty());
        tier.types.push(ticket_type);
    }
}

/// Parses a comma-separated list of `name:1.50/ticket` or `name:2.5%/order`.
pub(super) fn fees(text: &str) -> Vec<Fee> {
    let fee = |item: &str| {
        let (name, rest) = item.split_once(':').unwrap();
        let (amount, per) = rest.split_once('/').unwrap();
        let per = if per == "order" { Per::Order } else { Per::Ticket };
        let amount = basis_points(amount).map_or_else(|| FeeAmount::Absolute(cents(amount)), FeeAmount::Share);
        Fee { name: name.into(), amount, per }
    };
    text.split(',').map(fee).collect()
}

/// Parses a comma-separated list of `name:19%` (added on top) or `name:19%in` (included), each followed by `/tickets`,
/// `/fees` or `/all`.
pub(super) fn taxes(text: &str) -> Vec<Tax> {
    let tax = |item: &str| {
        let (name, rest) = item.split_once(':').unwrap();
        let (rate, on) = rest.split_once('/').unwrap();
        let included = rate.ends_with("in");
        let rate = basis_points(rate.trim_end_matches("in")).unwrap();
        Tax {
            name: name.into(),
            rate,
            included,
            on_tickets: on != "fees",
            on_fees: on != "tickets",
            kind: booking::Added(None),
        }
    };
    text.split(',').map(tax).collect()
}

impl Runner {
    fn voucher_details(&self, arguments: &Arguments) -> VoucherDetails {
        let money = |text: &str| Money { amount: cents(text), currency: "EUR".parse().unwrap() };
        let get = |name: &str| arguments.named.get(name).copied();
        let discount = match get("off") {
            Some(off) if off.ends_with('%') => basis_points(off).map(Discount::Share),
            Some(off) => Some(Discount::Amount(money(off))),
            None => get("fixed").map(|fixed| Discount::Fixed(money(fixed))),
        };
        let per = if get("per") == Some("order") { Per::Order } else { Per::Ticket };
        let list = |name: &str| get(name).map_or_else(Vec::new, |all| all.split(',').map(Into::into).collect());
        let showtimes: Vec<ShowtimeId> =
            get("showtimes").map_or_else(Vec::new, |all| all.split(',').map(|s| self.showtime(s).0).collect());
        VoucherDetails {
            note: "".into(),
            discount: discount.map(|discount| (discount, per)),
            scope: VoucherScope { events: Vec::new(), showtimes, tiers: list("tiers"), ticket_types: list("types") },
            unlocks: get("unlocks").is_some(),
            block: get("block").map(|name| BlockId(self.blocks.id(name))),
            max_uses: get("uses").map(number),
            max_uses_per_buyer: get("each").map(number),
            max_tickets: get("tickets").map(number),
            from_ms: get("from").map(clock_ms),
            until_ms: get("until").map(clock_ms),
        }
    }

    /// Parses `voucher CODE …`, `set-voucher V1 …` or `end-voucher V1`.
    pub(super) fn voucher_command(&mut self, organization: OrganizationId, arguments: &Arguments) -> Option<Command> {
        let positional = &arguments.positional;
        let voucher_id = |runner: &Self| VoucherId(runner.vouchers.id(positional[1]));
        Some(match positional[0] {
            "voucher" => {
                let first = VoucherId(self.next_id());
                let (codes, details) =
                    (positional[1..].iter().map(|c| (*c).into()).collect(), self.voucher_details(arguments));
                Command::CreateVouchers(Box::new(CreateVouchers {
                    first,
                    organization,
                    codes,
                    details: details.into(),
                }))
            }
            "set-voucher" => {
                let id = voucher_id(self);
                let expected = self.fixture.state.voucher(id).map_or(0, |v| v.version);
                let details = self.voucher_details(arguments).into();
                Command::UpdateVoucher(Box::new(UpdateVoucher { organization, id, expected, details }))
            }
            "end-voucher" => Command::DeleteVoucher(DeleteVoucher { organization, id: voucher_id(self) }),
            _ => return None,
        })
    }

    pub(super) fn show_voucher(&mut self, voucher: &Voucher) -> String {
        let name = self.vouchers.name('V', voucher.id.0);
        let ended = if voucher.ended { ", ended" } else { "" };
        format!("{name} {} {} held {} ordered{ended}", voucher.code, voucher.held, voucher.ordered)
    }

    /// Evaluates `uses V1`, `receipt H1`, `receipt O1` or `range S1`.
    pub(super) fn query_money(&mut self, arguments: &Arguments) -> Option<String> {
        Some(match arguments.positional[..] {
            ["uses", voucher] => {
                let voucher = self.fixture.state.voucher(VoucherId(self.vouchers.id(voucher))).cloned();
                voucher.map_or_else(|| "gone".to_owned(), |v| self.show_voucher(&v))
            }
            ["receipt", name] if name.starts_with('H') => {
                let hold = self.fixture.state.hold(HoldId(self.holds.id(name))).cloned().unwrap();
                self.receipt(hold.showtime, &hold.places)
            }
            ["receipt", name] => {
                let order = self.fixture.state.order(OrderId(self.orders.id(name))).cloned().unwrap();
                let parts = order.parts.iter().map(|part| self.receipt(part.showtime, &part.places));
                parts.collect::<Vec<_>>().join(" · ")
            }
            ["range", showtime] => {
                let now_ms = self.fixture.now_ms;
                let showtime = self.fixture.state.showtime(self.showtime(showtime).0).unwrap();
                let prices = &showtime.details.prices;
                let range = |tier: u16| self.fixture.state.cost_range(showtime, tier, now_ms);
                let tiers = (0_u16..).zip(&prices.tiers).map(|(index, tier)| match range(index) {
                    Some((from, to)) => format!("{} {} to {}", tier.id, money(from), money(to)),
                    None => format!("{} none", tier.id),
                });
                tiers.collect::<Vec<_>>().join(", ")
            }
            _ => return None,
        })
    }

    /// Formats the subtotal, the discount, each fee and tax (in brackets if included in the price), and the total.
    fn receipt(&self, showtime: ShowtimeId, places: &PricedPlaces) -> String {
        let prices: Arc<Prices> = self.fixture.state.prices_of(showtime, places.prices).unwrap();
        let mut text = money(places.subtotal());
        if places.discount() != 0 {
            let _ = write!(text, " - {}", money(places.discount()));
        }
        let mut sum = places.subtotal() - places.discount();
        for (part, amount) in places.breakdown(&prices) {
            let name = match part {
                Charge::TierFee => "fees".to_owned(),
                Charge::Fee(fee) => prices.fees[usize::from(fee)].name.to_string(),
                Charge::Tax(tax) => prices.taxes[usize::from(tax)].name.to_string(),
            };
            if prices.is_on_top(part) {
                sum += amount;
                let _ = write!(text, " + {name} {}", money(amount));
            } else {
                let _ = write!(text, " ({name} {})", money(amount));
            }
        }
        assert_eq!(sum, places.total(), "the parts are not the total");
        let _ = write!(text, " = {}", money(places.total()));
        text
    }
}
