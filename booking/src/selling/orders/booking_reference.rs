//! Booking references and ticket numbers: short names for orders and tickets that can be read out on the telephone.
//!
//! Both are computed from ids, so orders that were stored before they existed have them too, and every node agrees on
//! them. Changing the computation would change what customers already have on their tickets. They are not secret and
//! give access to nothing.

use std::fmt::{self, Write};
use std::num::NonZeroU8;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use sha2::{Digest, Sha256};

use crate::ids::{OrderId, OrganizationId, TicketId};
use crate::operations::archive::ArchiveKey;
use crate::selling::orders::{Order, Ticket, change};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// Has no vowels, which could spell words, and no two characters that look alike.
const ALPHABET: &[u8; 24] = b"23456789CDFHJKMNPQRTVWXY";
const BASE: u64 = ALPHABET.len() as u64;
const REFERENCE_CHARS: u32 = 8;
const REFERENCE_COUNT: u64 = BASE.pow(REFERENCE_CHARS);
/// The length of the group that a ticket number adds to its order's reference.
const SUFFIX_CHARS: u32 = 3;
const SUFFIX_COUNT: u64 = BASE.pow(SUFFIX_CHARS);
/// Has no factor in common with [`SUFFIX_COUNT`], so multiplying by it shuffles the suffixes without repeating one.
const SUFFIX_STEP: u64 = 8_549;
/// For one ticket. Changing it would change the numbers that tickets have been given.
const NEW_NUMBERS_MAX: u8 = 20;

const _: () = assert!(limits::TICKETS_PER_ORDER_MAX as u64 <= SUFFIX_COUNT);
const _: () = assert!(limits::HOLDS_PER_ORDER_MAX as u64 * limits::GROUP_PLACES_MAX as u64 <= SUFFIX_COUNT);

/// An order's booking reference, such as `K7TM-4QXP`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BookingReference(u64);

/// A ticket's number, such as `K7TM-4QXP-H3D`: the booking reference and a suffix that is unique within the order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct TicketNumber {
    reference: BookingReference,
    suffix: u64,
}

/// The text is neither a booking reference nor a ticket number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("expected a booking reference such as K7TM-4QXP, or a ticket number")]
pub struct ParseReferenceError;

impl BookingReference {
    /// The reference that an order gets at this attempt, counting from 0. Use [`Order::booking_reference`] for an
    /// order that exists.
    pub fn derive(order: OrderId, attempt: u8) -> Self {
        let hash = Sha256::new()
            .chain_update(b"booking reference")
            .chain_update(order.0.to_be_bytes())
            .chain_update([attempt])
            .finalize();
        Self(hash.iter().take(8).fold(0_u64, |value, byte| (value << 8) | u64::from(*byte)) % REFERENCE_COUNT)
    }

    /// The number that one of the order's tickets was issued with.
    pub fn ticket_number(self, ticket: TicketId) -> TicketNumber {
        // The remainders of an order's ticket ids are consecutive, so they differ.
        let remainder = (ticket.0 % u128::from(SUFFIX_COUNT)) as u64;
        TicketNumber { reference: self, suffix: (remainder * SUFFIX_STEP + self.0) % SUFFIX_COUNT }
    }
}

impl Order {
    /// The name by which customers and staff know the order.
    pub fn booking_reference(&self) -> BookingReference {
        let own = || BookingReference::derive(self.id, self.reference_attempt.unwrap_or(0));
        self.exchange_order.as_ref().map_or_else(own, |exchange_order| exchange_order.reference)
    }

    /// The number of one of this order's tickets.
    pub fn ticket_number(&self, ticket: TicketId) -> TicketNumber {
        let reference = self.booking_reference();
        self.ticket(ticket).map_or_else(|| reference.ticket_number(ticket), |one| self.number_with(reference, one))
    }

    /// The same for a caller who has the order's reference already.
    pub fn number_with(&self, reference: BookingReference, ticket: &Ticket) -> TicketNumber {
        self.nth_number(reference, ticket.id, ticket.times_renumbered())
    }

    /// The number that a ticket has after it has been given a new one `nth` times.
    fn nth_number(&self, reference: BookingReference, id: TicketId, nth: u8) -> TicketNumber {
        let new = self.tickets.first().filter(|_| nth > 0).map(|first| {
            let count = u128::from(SUFFIX_COUNT);
            TicketId(first.id.0 % count + count - steps_down(first.id, id, nth) % count)
        });
        reference.ticket_number(new.unwrap_or(id))
    }

    /// Gives a ticket a number that nobody has seen, as far as the order has any left.
    pub(crate) fn renumber(&mut self, id: TicketId) {
        let (Some(first), Some(ticket)) = (self.tickets.first(), self.ticket(id)) else { return };
        let nth = ticket.times_renumbered() + 1;
        if nth <= NEW_NUMBERS_MAX && steps_down(first.id, id, nth) + self.tickets.len() as u128 <= SUFFIX_COUNT.into() {
            self.tickets.iter_mut().filter(|one| one.id == id).for_each(|one| *one.renumbered = NonZeroU8::new(nth));
        }
    }
}

impl Ticket {
    fn times_renumbered(&self) -> u8 {
        self.renumbered.map_or(0, NonZeroU8::get)
    }
}

/// New numbers count down from the first ticket's, because later tickets count up. Each ticket has a range of its own.
fn steps_down(first: TicketId, ticket: TicketId, nth: u8) -> u128 {
    let count = u128::from(SUFFIX_COUNT);
    (ticket.0 % count + count - first.0 % count) % count * u128::from(NEW_NUMBERS_MAX) + u128::from(nth)
}

impl State {
    /// The organization's ticket that has this number, or has had it.
    pub fn ticket_by_number(&self, organization: OrganizationId, number: TicketNumber) -> Option<TicketId> {
        self.orders_by_reference(organization, number.reference).find_map(|order| {
            let had_it = |one: &&Ticket| {
                (0..=one.times_renumbered()).any(|nth| order.nth_number(number.reference, one.id, nth) == number)
            };
            Some(order.tickets.iter().find(had_it)?.id)
        })
    }
}

/// How many ids after `next` lies the one whose ticket number follows that of `last`.
pub(crate) fn ids_to_skip(last: TicketId, next: TicketId) -> usize {
    let count = u128::from(SUFFIX_COUNT);
    ((last.0 % count + 1 + count - next.0 % count) % count) as usize
}

/// The value of [`Order::reference_attempt`] that gives an order a reference which no order has.
pub(super) fn unused_attempt(state: &State, order: OrderId) -> Option<u8> {
    if !state.follows(rules_version::BOOKING_REFERENCES) {
        return None;
    }
    let index = state.orders.all.index();
    let is_unused = |attempt: &u8| {
        let reference = BookingReference::derive(order, *attempt);
        index.with_reference(reference).next().is_none() && !state.may_be_archived(ArchiveKey::Reference(reference))
    };
    (0..=u8::MAX).find(is_unused).filter(|attempt| *attempt > 0)
}

/// An order from before the rules checked references whose reference an older order has too.
pub(crate) fn next_duplicate(state: &State) -> Option<OrderId> {
    let index = state.orders.all.index();
    let (reference, ()) = index.duplicate_references.first()?;
    index.with_reference(*reference).next_back().filter(|_| state.follows(rules_version::BOOKING_REFERENCES))
}

/// Gives one such order a reference of its own.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let Some(id) = next_duplicate(state) else { return };
    let attempt = unused_attempt(state, id);
    change(state, cx, id, |order, _| *order.reference_attempt = attempt);
}

fn write_digits(f: &mut fmt::Formatter<'_>, value: u64, count: u32) -> fmt::Result {
    (0..count).rev().try_for_each(|position| {
        let digit = value / BASE.pow(position) % BASE;
        f.write_char(ALPHABET.get(digit as usize).map_or('?', |byte| char::from(*byte)))
    })
}

/// Converts a full-width character, as East Asian keyboards type them, to ASCII.
fn to_half_width(c: char) -> char {
    if ('\u{ff01}'..='\u{ff5e}').contains(&c) { char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c) } else { c }
}

/// Spaces, dashes and other punctuation. Japanese keyboards type a dash as a long vowel mark, which counts as a letter.
fn is_separator(c: char) -> bool {
    !c.is_alphanumeric() || matches!(c, '\u{30fc}' | '\u{ff70}')
}

/// The value of a typed character. A letter that is not in the alphabet is read as the character that it resembles.
fn read_digit(c: char) -> Option<u64> {
    let meant = match c.to_ascii_uppercase() {
        'B' => '8',
        'G' => '6',
        'S' => '5',
        'U' => 'V',
        'Z' => '2',
        other => other,
    };
    ALPHABET.iter().position(|byte| char::from(*byte) == meant).map(|digit| digit as u64)
}

/// Reads a reference in any case and with any separators, and the suffix that follows it in a ticket number.
fn read(text: &str) -> Option<(BookingReference, Option<u64>)> {
    let mut digits = text.chars().map(to_half_width).filter(|c| !is_separator(*c)).map(read_digit).peekable();
    let reference = BookingReference(read_group(&mut digits, REFERENCE_CHARS)?);
    let suffix = if digits.peek().is_some() { Some(read_group(&mut digits, SUFFIX_CHARS)?) } else { None };
    digits.next().is_none().then_some((reference, suffix))
}

fn read_group(digits: &mut impl Iterator<Item = Option<u64>>, count: u32) -> Option<u64> {
    (0..count).try_fold(0_u64, |value, _| Some(value * BASE + digits.next()??))
}

impl FromStr for BookingReference {
    type Err = ParseReferenceError;

    /// A ticket number gives the reference of its order.
    fn from_str(text: &str) -> Result<Self, ParseReferenceError> {
        read(text).map(|(reference, _)| reference).ok_or(ParseReferenceError)
    }
}

impl TicketNumber {
    /// Reads a ticket number, however it was typed.
    pub fn parse(text: &str) -> Option<Self> {
        let (reference, suffix) = read(text)?;
        Some(Self { reference, suffix: suffix? })
    }
}

impl fmt::Display for BookingReference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let half = REFERENCE_CHARS / 2;
        write_digits(f, self.0 / BASE.pow(half), half)?;
        f.write_char('-')?;
        write_digits(f, self.0, half)
    }
}

impl fmt::Debug for BookingReference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Serialize for BookingReference {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        if s.is_human_readable() { s.collect_str(self) } else { self.0.serialize(s) }
    }
}

impl<'de> Deserialize<'de> for BookingReference {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        if d.is_human_readable() {
            String::deserialize(d)?.parse().map_err(de::Error::custom)
        } else {
            u64::deserialize(d).map(Self)
        }
    }
}

impl fmt::Display for TicketNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-", self.reference)?;
        write_digits(f, self.suffix, SUFFIX_CHARS)
    }
}

impl fmt::Debug for TicketNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Serialize for TicketNumber {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        s.collect_str(self)
    }
}
