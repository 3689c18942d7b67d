//! Repeats the commands of all other tests on a twin whose settled orders are archived. A rule that forgets to ask for
//! the orders that it needs fails here.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use booking::command::{ArchiveOrders, RecallOrders, ReportMessage};
use booking::finance::books::months::{Month, MonthPeriod};
use booking::finance::books::report::{GroupBy, ReportSpec};
use booking::ids::{MessageId, OrderId, ShowtimeId};
use booking::operations::archive::{ArchiveKey, ArchiveSegment, ArchiveStore, ArchivedOrder, BlockAddress, Unreadable};
use booking::selling::orders::{Order, OrderStep};
use booking::{Applied, Command, Loader, Payload, Position, Proposal, Record, RecordKey, Rejection, Request, State};

use super::SHOP;

/// Larger states take too long.
const ORDERS_MAX: usize = 100;
const SHOWTIMES_MAX: usize = 20;

thread_local! {
    /// Each test has a thread. Those that explore many states would otherwise take minutes.
    static COMPARISONS_LEFT: Cell<u32> = const { Cell::new(500) };
}

/// One segment, with a block for each order.
struct Segment(Vec<(ArchivedOrder, BTreeSet<u64>)>);

impl ArchiveStore for Segment {
    fn locate(&self, _: &State, key: ArchiveKey, blocks: &mut BTreeSet<BlockAddress>) -> Result<(), Unreadable> {
        let hash = key.index_hash();
        let matching = (0..).zip(&self.0).filter(|(_, (_, hashes))| hashes.contains(&hash));
        blocks.extend(matching.map(|(offset, (one, _))| BlockAddress { segment: one.segment, offset }));
        Ok(())
    }

    fn blocks(&self, _: &ArchiveSegment) -> Result<BTreeSet<u32>, Unreadable> {
        Ok((0..).take(self.0.len()).collect())
    }

    fn read(&self, _: &ArchiveSegment, offset: u32) -> Result<Vec<ArchivedOrder>, Unreadable> {
        Ok(vec![self.0.get(offset as usize).ok_or(Unreadable)?.0.clone()])
    }

    fn report_incomplete_query(&self) {
        panic!("a query has missed orders");
    }
}

fn run(state: &mut State, at: Position, command: Command) -> Applied {
    state.apply(at, &Proposal { at_ms: state.stamp_at(state.now_ms()), request: Request::from_node(command) })
}

pub(crate) fn send_messages(state: &mut State, at: Position) {
    let waiting: Vec<_> = state.messages_from(MessageId(0)).filter(|one| one.is_waiting()).map(|one| one.id).collect();
    for id in waiting {
        run(state, at, Command::ReportMessage(ReportMessage { id, error: None }));
    }
}

/// Archives those of the orders that are settled, and returns them.
pub(crate) fn archive(state: &mut State, at: Position, ids: &[OrderId]) -> Vec<ArchivedOrder> {
    let orders = state.for_next_segment(ids);
    let applied = run(state, at, ArchiveOrders::new(&orders, [1; 32], 1).into_command());
    assert_eq!(applied.reply.is_err(), orders.is_empty());
    let blocks = orders.iter().map(|one| (one.clone(), one.index_hashes().collect()));
    state.set_archive_store(Some(Arc::new(Segment(blocks.collect()))));
    orders
}

fn records(state: &State) -> BTreeMap<RecordKey, Record> {
    let mut all = BTreeMap::new();
    state.records(&mut |key, record| drop(all.insert(key, record)));
    all
}

fn assert_same_answers(plain: &State, twin: &State, index: u64) {
    macro_rules! same {
        ($state:ident => $($query:expr),+ $(,)?) => {$({
            let [one, other] = [plain, twin].map(|$state| $query.into_iter().collect::<Vec<_>>());
            assert_eq!(one, other, stringify!($query));
        })+};
    }
    same!(s => s.orders_of(SHOP, OrderId::ALL).rev(), s.postings(SHOP, 0..u64::MAX, index / 2), [s.orders_len()]);
    for id in plain.showtimes().map(|showtime| showtime.id) {
        same!(s => s.orders_of_showtime(id), [(s.takings(id), s.attendance(id))], s.attendance_by_tier(id), s.gates(id));
        same!(s => s.inventory(id).into_iter().flat_map(|places| places.seats()).map(booking::selling::inventory::Cell::state));
    }
    for order in plain.orders_of(SHOP, OrderId::ALL) {
        same!(s => s.orders_by_reference(SHOP, order.booking_reference()), s.orders_of_address(&order.buyer.email));
        same!(s => order.tickets.iter().map(|ticket| s.order_of_ticket(ticket.id)), s.postings_of(order.id));
        if let Some(id) = *order.customer {
            same!(s => s.orders_of_customer(id));
            same!(s => s.visit_outlines(id, u64::MAX).iter().map(|v| (v.showtime.id, v.came, v.is_paid)).collect::<BTreeSet<_>>());
        }
    }
    for (id, posting) in plain.postings(SHOP, 0..u64::MAX, u64::MAX) {
        same!(s => s.posting(id), s.correction_of(id), posting.till.into_iter().flat_map(|id| s.postings_of_till(id, None)));
    }
    for showtimes in [None, Some(&(|id: ShowtimeId| id.0 % 2 == 1) as &dyn Fn(ShowtimeId) -> bool)] {
        let (organization, time_ms, group_by) = (SHOP, 0..u64::MAX, GroupBy::Method);
        let spec =
            ReportSpec { organization, index: u64::MAX, time_ms, group_by, showtimes, start_of_day: &|at_ms| at_ms };
        same!(s => s.report(&spec));
    }
    let period = MonthPeriod { month: Month(1), zone: "UTC".into(), starts_at_ms: 0, ends_at_ms: plain.now_ms() + 1 };
    same!(s => [s.month_report(SHOP, period.clone())]);
}

pub(crate) fn compare(state: &State, at: Position, proposal: &Proposal) {
    let command = &proposal.request.command;
    let is_small = (1..=ORDERS_MAX).contains(&state.orders_len()) && state.showtimes().nth(SHOWTIMES_MAX).is_none();
    let is_archiving = state.order_archive().is_some() || matches!(command, Command::ArchiveOrders(_));
    let is_for_future = matches!(
        command,
        Command::PlaceHold(_) | Command::FindOrders(_) | Command::SendImported(_) | Command::EditCustomerAndBookings(_)
    );
    // Only a sample of the commands of long runs is repeated.
    let is_sampled = at.index < 100 || (at.index < 3_000 && at.index.is_multiple_of(at.index / 50));
    if !is_small || !is_sampled || is_archiving || is_for_future || !state.follows(booking::rules_version::ARCHIVE) {
        return;
    }
    if COMPARISONS_LEFT.replace(COMPARISONS_LEFT.get().saturating_sub(1)) == 0 {
        return;
    }
    let mut plain = state.clone();
    send_messages(&mut plain, at);
    // An erasure also cleans the recorded replies about orders that retention has anonymized. They last a day, and the
    // leader archives an order two weeks after its last change.
    let is_erasure = matches!(command, Command::EraseBuyer(_) | Command::EraseCustomer(_) | Command::DeleteUser(_));
    let is_anonymized = |order: &Order| order.history.iter().any(|(.., step)| *step == OrderStep::BuyerErased);
    let archivable = plain.orders_of(SHOP, OrderId::ALL).filter(|order| !(is_erasure && is_anonymized(order)));
    let ids: Vec<_> = archivable.map(|order| order.id).collect();
    let mut twin = plain.clone();
    // Every proposal purges a few old records, so both get the same number.
    archive(&mut plain, at, &[]);
    let orders = archive(&mut twin, at, &ids);
    if orders.is_empty() {
        return;
    }
    let expected = plain.apply(at, proposal);
    // Reminders and thanks come before the leader archives, and retention waits for it to recall.
    if command.is_tick()
        && expected.touched.iter().any(|key| matches!(key, RecordKey::Mailing(_) | RecordKey::Retention(_)))
    {
        return;
    }
    let applied = loop {
        let mut attempt = twin.clone();
        let applied = attempt.apply(at, proposal);
        let Err(Rejection::Archived(keys)) = &applied.reply else {
            twin = attempt;
            break applied;
        };
        assert_eq!(twin.recall_in_copy(keys), Ok(()));
    };
    if command.is_tick() && !twin.keys_to_recall().is_empty() {
        return;
    }
    assert_eq!((applied.reply, applied.changes), (expected.reply, expected.changes), "{command:?}");
    if at.index.is_multiple_of(4) {
        assert_same_answers(&plain, &twin, at.index);
        let mut loader = Loader::new();
        twin.records(&mut |key, record| assert_eq!(loader.put(key, record), Ok(())));
        let restarted = loader.finish().map(|loaded| (loaded.digest(), booking::state::invariants::check(&loaded)));
        assert_eq!(restarted, Ok((twin.digest(), Vec::new())));
    }
    twin.apply_recall_to_copy(&RecallOrders { orders, keys: Vec::new(), complete_up_to: None });
    let (plain, twin) = (records(&plain), records(&twin));
    let differs = |key: &&RecordKey| **key != RecordKey::OrderArchive(()) && plain.get(key) != twin.get(key);
    assert_eq!(plain.keys().chain(twin.keys()).find(differs), None, "{command:?}");
}
