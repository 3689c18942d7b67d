//! Works out what the new orders of an import still owe.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use booking::State;
use booking::command::ImportTicket;

use super::LineBody;
use super::builder::{Import, LineIssue, Source, order_key};

/// An order's tickets, with their sources and lines.
type Tickets<'a> = Vec<(&'a ImportTicket, &'a Source, &'a LineBody)>;

fn with_lines<'a>(tickets: &'a [ImportTicket], sources: &'a [Source], lines: &'a [LineBody]) -> Tickets<'a> {
    tickets.iter().zip(sources).filter_map(|(ticket, source)| Some((ticket, source, lines.get(source.line)?))).collect()
}

/// What an order's lines say that the whole order owes.
fn whole_amounts<'a>(tickets: &'a Tickets<'_>) -> impl Iterator<Item = i64> + 'a {
    tickets.iter().filter(|(.., line)| line.owes_is_for_order).filter_map(|(_, source, _)| source.owes)
}

/// Refuses the lines of each order that gives several amounts for what it owes.
pub(super) fn check(import: &mut Import, lines: &[LineBody]) {
    for (order, sources) in import.command.orders.iter().zip(&import.sources) {
        if whole_amounts(&with_lines(&order.tickets, sources, lines)).collect::<BTreeSet<_>>().len() > 1 {
            import.findings.extend(sources.iter().map(|source| (source.line, LineIssue::Owes)));
        }
    }
}

/// The sum of the debts that the lines of these tickets give for themselves.
fn owed_by_line<'a>(tickets: impl Iterator<Item = &'a (&'a ImportTicket, &'a Source, &'a LineBody)>) -> i64 {
    let mut by_line = BTreeMap::new();
    for (ticket, source, line) in tickets {
        let owed: &mut i64 = by_line.entry(source.line).or_default();
        match source.owes {
            Some(amount) if !line.owes_is_for_order => *owed = amount,
            _ if line.unpaid => *owed = owed.saturating_add(ticket.price),
            _ => {}
        }
    }
    by_line.into_values().fold(0, i64::saturating_add)
}

/// Gives each order the debt of its new tickets. What came with its earlier tickets is not owed a second time.
pub(super) fn assign(state: &State, import: &mut Import, lines: &[LineBody]) {
    // A very large order is imported as several, which share its debt.
    let mut assigned: HashMap<(u8, String), i64> = HashMap::new();
    for (order, sources) in import.command.orders.iter_mut().zip(&import.sources) {
        let tickets = with_lines(&order.tickets, sources, lines);
        let Some((_, first, first_line)) = tickets.first() else { continue };
        let new = || tickets.iter().filter(|(_, source, _)| source.is_new);
        let earlier: BTreeSet<_> = sources.iter().filter_map(|source| source.earlier).collect();
        let earlier_debt: i64 = earlier.iter().filter_map(|id| *state.order(*id)?.imported_debt).sum();
        let whole = whole_amounts(&tickets).next();
        if new().next().is_none() {
            let owed = whole.unwrap_or_else(|| owed_by_line(tickets.iter()));
            let has_changed = !earlier.is_empty() && (owed > 0) != (earlier_debt > 0);
            import.findings.extend(has_changed.then_some((first.line, LineIssue::OwesChanged)));
            continue;
        }
        let mut alone = 0;
        let assigned = order_key(first_line).map_or(&mut alone, |key| assigned.entry(key).or_default());
        let owed = whole.map_or_else(|| owed_by_line(new()), |whole| whole - earlier_debt - *assigned).max(0);
        let price = new().map(|(ticket, ..)| ticket.price).fold(0, i64::saturating_add);
        import.findings.extend((owed > price).then_some((first.line, LineIssue::OwesMore)));
        let unpaid = owed.min(price);
        *assigned += unpaid;
        *order.unpaid = (unpaid > 0).then_some(unpaid);
    }
}
