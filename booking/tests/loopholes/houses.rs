//! The houses that are searched. Each is as small as its features allow, because every further kind of ticket
//! multiplies the moves. Every date has the same prices, in cents.

use std::sync::Arc;

use booking::catalogue::plans::attribute::WHEELCHAIR;
use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::{EarlyPrice, Fee, FeeAmount, Per, TicketType};
use booking::command::{
    CreatePackage, CreateShowtime, CreateVouchers, DeskPaymentInput, NewGift, SellGift, SetGiftShop, SetInvoicing,
    SetScheme, TenderInput, UpdateEvent, UpdateShowtime,
};
use booking::finance::books::invoices::{InvoiceSettings, Party, TaxRounding};
use booking::finance::books::tenders::Method;
use booking::finance::gift_vouchers::shop::GiftShop;
use booking::finance::money::Money;
use booking::ids::{EventId, GiftId, PackageId, PlanId, SchemeId, ShowtimeId, VenueId, VoucherId};
use booking::limits::DAY_MS;
use booking::selling::exchanges::ExchangeRule;
use booking::selling::memberships::schemes::{Benefits, SchemeDetails};
use booking::selling::packages::{PackageDetails, PackagePrice};
use booking::selling::presales::{Presale, PresaleGroup};
use booking::selling::promo_codes::{VoucherDetails, VoucherScope};
use booking::{Actor, Added, Command, Payload as _};

use crate::fixture::{self, EXCHANGE_RULE, Fixture, KEY, MIDNIGHT_MS, RowSpec, SHOP, SHOW_START_MS};
use Kind::{Back, Club, Companion, Front, Infant, Space};

pub(crate) const PLAN: PlanId = PlanId(1);
pub(crate) const SCHEME: SchemeId = SchemeId(1);
pub(crate) const PACKAGE: PackageId = PackageId(1);
pub(crate) const PRESALE_CODE: &str = "EARLY";
pub(crate) const PAIR_CODE: &str = "PAIR";
pub(crate) const PAIR_PRICE: i64 = 6_000;
/// The code of a gift voucher that the customer has been given.
pub(crate) const PRESENT: &str = "PRESENT";
pub(crate) const VOUCHER_VALUE: i64 = 4_000;
pub(crate) const TICKET_FEE: i64 = 200;
pub(crate) const ORDER_FEE_PERCENT: i64 = 10;
pub(crate) const MEMBERSHIP_PRICE: i64 = 1_000;
/// What a subscription's seat at the back costs on each date.
pub(crate) const SHARE: i64 = 3_000;
/// What the first seat at the back of each date costs in a house with a step.
pub(crate) const STEP_PRICE: i64 = 2_500;
const FRONT_SEATS: u32 = 6;
const SPACES: u32 = 4;

/// A place with a ticket type. All but the first are at the back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Front,
    Back,
    /// A wheelchair space.
    Space,
    Infant,
    /// The ticket type for a wheelchair user's companion.
    Companion,
    /// A hidden ticket type, which members can have.
    Club,
}

/// The ticket types, in the order of the price list.
const TYPES: [Kind; 4] = [Back, Infant, Companion, Club];

impl Kind {
    pub(crate) const fn price(self) -> i64 {
        match self {
            Front => 8_000,
            Back | Space => 4_000,
            Infant => 0,
            Companion => 1_000,
            Club => 1_500,
        }
    }

    pub(crate) fn ticket_type(self) -> Box<str> {
        format!("{:?}", if TYPES.contains(&self) { self } else { Back }).to_lowercase().into()
    }

    pub(crate) fn of(seat: u32, ticket_type: u16) -> Self {
        match (seat, TYPES[usize::from(ticket_type)]) {
            (..FRONT_SEATS, _) => Front,
            (_, Back) if seat < FRONT_SEATS + SPACES => Space,
            (_, kind) => kind,
        }
    }

    /// The first of its seats.
    pub(crate) const fn first_seat(self) -> u32 {
        match self {
            Front => 0,
            Space => FRONT_SEATS,
            Back | Infant | Companion | Club => FRONT_SEATS + SPACES,
        }
    }
}

/// What members get. Their allowance is one ticket for each date.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Perk {
    FreeCompanion,
    HalfPrice,
    ClubTickets,
    /// Half price for one ticket in all.
    OneVisit,
}

/// What a house has beside single tickets, which can always be refunded and exchanged.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Feature {
    Membership(Perk),
    /// A continuing subscription of all dates. Only its subscribers can buy further tickets for the first.
    Season,
    /// The first date is sold only with a code, for one ticket and once for each customer.
    Presale,
    /// The house may cancel the first date, and offer a choice.
    Choice,
    /// With a code, up to two tickets cost `PAIR_PRICE`.
    PairCode,
    /// `TICKET_FEE` for each ticket, and `ORDER_FEE_PERCENT` of the prices for each order.
    Fees,
    /// Gift vouchers are sold and taken, and refunds can be credit.
    Credit,
    /// One seat at the back costs `STEP_PRICE`.
    Step,
}

pub(crate) struct House {
    pub(crate) name: &'static str,
    pub(crate) dates: usize,
    pub(crate) kinds: &'static [Kind],
    pub(crate) features: &'static [Feature],
    /// Tickets can be returned for resale once these are sold.
    pub(crate) back_seats: u32,
    /// The most single tickets that the customer has at a time.
    pub(crate) tickets_max: usize,
    pub(crate) orders_max: usize,
    /// The most tickets that one exchange turns into anything. More only move to the next date as they are.
    pub(crate) exchanged_max: usize,
}

const USUAL: House = House {
    name: "",
    dates: 2,
    kinds: &[Front, Back],
    features: &[],
    back_seats: 8,
    tickets_max: 2,
    orders_max: 2,
    exchanged_max: 2,
};
const COMPANIONS: Feature = Feature::Membership(Perk::FreeCompanion);

pub(crate) const FREE_COMPANION: House =
    House { name: "free companion", kinds: &[Front, Back, Infant], features: &[COMPANIONS, Feature::Choice], ..USUAL };
pub(crate) const SOLD_OUT: House = House {
    name: "sold out",
    features: &[COMPANIONS],
    back_seats: 3,
    tickets_max: 3,
    orders_max: 1,
    exchanged_max: 1,
    ..USUAL
};
pub(crate) const ACCESS: House =
    House { name: "access", kinds: &[Back, Space, Companion], features: &[COMPANIONS], tickets_max: 3, ..USUAL };
pub(crate) const DISCOUNT: House =
    House { name: "discount", features: &[Feature::Membership(Perk::HalfPrice), Feature::Choice], ..USUAL };
pub(crate) const CLUB: House = House {
    name: "club",
    kinds: &[Back, Club],
    features: &[Feature::Membership(Perk::ClubTickets), Feature::Choice],
    ..USUAL
};
pub(crate) const SEASON: House =
    House { name: "season", dates: 3, kinds: &[Back], features: &[Feature::Season], tickets_max: 1, ..USUAL };
pub(crate) const PRESALE: House = House { name: "presale", kinds: &[Back], features: &[Feature::Presale], ..USUAL };
pub(crate) const PAIRS: House =
    House { name: "pairs", features: &[Feature::PairCode, COMPANIONS], orders_max: 1, ..USUAL };
pub(crate) const FEES: House = House { name: "fees", dates: 1, features: &[Feature::Fees], ..USUAL };
pub(crate) const CREDIT: House =
    House { name: "credit", dates: 1, features: &[Feature::Credit], tickets_max: 1, orders_max: 3, ..USUAL };
pub(crate) const STEP: House = House { name: "step", features: &[Feature::Step], ..USUAL };
pub(crate) const VISIT_CARD: House =
    House { name: "visit card", kinds: &[Back], features: &[Feature::Membership(Perk::OneVisit)], ..USUAL };
pub(crate) const EVERYTHING: House = House {
    name: "everything",
    features: &[Feature::Season, Feature::Membership(Perk::HalfPrice), Feature::Choice, Feature::Fees, Feature::Credit],
    exchanged_max: 1,
    ..SEASON
};

pub(crate) fn showtime(date: usize) -> ShowtimeId {
    ShowtimeId(date as u128 + 1)
}

fn euros(amount: i64) -> Money {
    Money { amount, currency: "EUR".parse().unwrap() }
}

fn scheme(perk: Perk) -> SetScheme {
    let benefits = Benefits {
        discount: matches!(perk, Perk::HalfPrice | Perk::OneVisit).then_some(Discount::Share(5_000)),
        tickets_in_all: Added((perk == Perk::OneVisit).then_some(1)),
        ticket_types: Vec::from_iter((perk == Perk::ClubTickets).then(|| Club.ticket_type())),
        has_free_companion: perk == Perk::FreeCompanion,
        tickets_per_showtime: 1,
        ..Benefits::default()
    };
    let details = SchemeDetails {
        name: "Friends".into(),
        description: "".into(),
        price: Some(euros(MEMBERSHIP_PRICE)),
        vat_rate: 1_900,
        zero_vat_chosen: Added(None),
        months: 12,
        benefits,
        is_offered: true,
    };
    SetScheme { id: SCHEME, organization: SHOP, expected: None, details }
}

/// A continuing subscription is renewed on invoice.
fn invoicing() -> SetInvoicing {
    let seller =
        Party { name: "Shop".into(), address: "Ring 1".into(), tax_id: "DE123456789".into(), ..Party::default() };
    let settings = InvoiceSettings {
        seller,
        prefix: "R-".into(),
        footer: "".into(),
        due_days: 14,
        tax_rounding: TaxRounding::PerTicket,
        exemption_reason: Added(None),
    };
    SetInvoicing { organization: SHOP, settings }
}

fn code(first: VoucherId, code: &str, edit: impl FnOnce(&mut VoucherDetails)) -> Command {
    let mut details = VoucherDetails {
        note: "".into(),
        discount: None,
        scope: VoucherScope::default(),
        unlocks: true,
        block: None,
        max_uses: None,
        max_uses_per_buyer: None,
        max_tickets: None,
        from_ms: None,
        until_ms: None,
    };
    edit(&mut details);
    CreateVouchers { first, organization: SHOP, codes: vec![code.into()], details: details.into() }.into_command()
}

fn add_codes(fixture: &mut Fixture) {
    fixture.must(code(VoucherId(1), PRESALE_CODE, |code| {
        (code.max_uses_per_buyer, code.max_tickets) = (Some(1), Some(1));
    }));
    fixture.must(code(VoucherId(2), PAIR_CODE, |code| {
        code.discount = Some((Discount::Fixed(euros(PAIR_PRICE)), Per::Order));
        (code.unlocks, code.max_tickets) = (false, Some(2));
    }));
}

fn add_gift_vouchers(fixture: &mut Fixture) {
    let value = euros(VOUCHER_VALUE);
    let shop = GiftShop { is_offered: true, currency: value.currency, amounts: Vec::new(), min: 1, max: VOUCHER_VALUE };
    fixture.must(SetGiftShop { organization: SHOP, shop }.into_command());
    let gift = NewGift { id: GiftId(1), code: PRESENT.into() };
    let tenders = vec![TenderInput { method: Method::Cash, amount: None, reference: "".into() }];
    let payment = DeskPaymentInput { tenders, cash_step: 1 };
    let sale = SellGift { organization: SHOP, gift, value, note: "".into(), payment };
    fixture.apply_as(Actor::Key(KEY), sale.into_command(), None).reply.unwrap();
}

fn open_presale(fixture: &mut Fixture, group: PresaleGroup) {
    let first = fixture.state.showtime(showtime(0)).unwrap();
    let (id, expected, mut details) = (first.id, first.version, first.details.clone());
    details.on_sale_from_ms = Some(MIDNIGHT_MS + DAY_MS);
    *details.presales = Some([Presale { group, from_ms: 0 }].into());
    fixture.must(UpdateShowtime { organization: SHOP, id, expected, details }.into_command());
}

impl House {
    pub(crate) fn has(&self, feature: Feature) -> bool {
        self.features.contains(&feature)
    }

    pub(crate) fn perk(&self) -> Option<Perk> {
        self.features.iter().find_map(|one| if let Feature::Membership(perk) = one { Some(*perk) } else { None })
    }

    pub(crate) fn open(&self, rules: u32) -> Fixture {
        let mut fixture = Fixture::with_rules(rules);
        let event = fixture.state.event(EventId(1)).unwrap();
        let (id, expected, mut details) = (event.id, event.version, event.details.clone());
        *details.exchanges = Some(ExchangeRule { max: 20, fee: 0, ..EXCHANGE_RULE });
        *details.resale = Some(());
        fixture.must(UpdateEvent { organization: SHOP, id, expected, details, intervals: Added(None) }.into_command());
        add_codes(&mut fixture);
        self.add_dates(&mut fixture);
        if let Some(perk) = self.perk() {
            fixture.must(scheme(perk).into_command());
        }
        if self.has(Feature::Credit) {
            add_gift_vouchers(&mut fixture);
        }
        if self.has(Feature::Season) {
            fixture.must(invoicing().into_command());
            let (ticket_type, price) = (Some(Back.ticket_type()), SHARE * i64::try_from(self.dates).unwrap());
            let details = PackageDetails {
                prices: vec![PackagePrice { tier: "back".into(), ticket_type, name: "".into(), price }],
                is_continuing: true,
                ..fixture::package_details((0..self.dates).map(showtime).collect())
            };
            fixture.must(CreatePackage { id: PACKAGE, organization: SHOP, details }.into_command());
            open_presale(&mut fixture, PresaleGroup::Package(PACKAGE));
        } else if self.has(Feature::Presale) {
            open_presale(&mut fixture, PresaleGroup::Voucher(VoucherId(1)));
        }
        fixture
    }

    fn add_dates(&self, fixture: &mut Fixture) {
        let spaces = [(WHEELCHAIR, (1..=SPACES).collect())];
        let front =
            RowSpec { section: "s", label: "A", seats: FRONT_SEATS, category: "front", gap: None, special: &[] };
        let back = RowSpec { label: "B", seats: SPACES + self.back_seats, category: "back", special: &spaces, ..front };
        let plan = fixture::plan(PLAN, SHOP, VenueId(1), &[front, back], &[]);
        fixture.must(Command::ImportPlan(plan.clone().into()));
        let step = EarlyPrice { until_ms: u64::MAX, price: STEP_PRICE, tickets: Added(Some(1)) };
        let ticket_type = |kind: Kind| TicketType {
            early: Vec::from_iter((kind == Back && self.has(Feature::Step)).then_some(step)),
            id: kind.ticket_type(),
            name: kind.ticket_type(),
            hidden: kind == Club,
            companion: Added((kind == Companion).then_some(())),
            ..TicketType::unnamed(kind.price())
        };
        for date in 0..self.dates {
            let mut details = fixture::showtime_details(&plan);
            details.starts_at_ms = SHOW_START_MS + date as u64 * DAY_MS;
            let prices = Arc::make_mut(&mut details.prices);
            for (tier, kinds) in prices.tiers.iter_mut().zip([&[Front][..], &TYPES]) {
                tier.fees = if self.has(Feature::Fees) { TICKET_FEE } else { 0 };
                tier.types = kinds.iter().copied().map(ticket_type).collect();
            }
            if self.has(Feature::Fees) {
                let amount = FeeAmount::Share(u32::try_from(ORDER_FEE_PERCENT * 100).unwrap());
                prices.fees.push(Fee { name: "Handling".into(), amount, per: Per::Order });
            }
            let create =
                CreateShowtime { id: showtime(date), organization: SHOP, event: EventId(1), details, plan: None };
            fixture.must(create.into_command());
        }
    }
}
