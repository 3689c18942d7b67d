//! The files about the organization itself: its settings, its staff and its audit log.

use booking::Record;
use booking::identity::audit::AuditLog;
use booking::messages::templates::{Language, Occasion, TemplateId};
use booking::operations::archive::Stream;
use documents::spreadsheet::BOM;
use serde_json::{Value, json};

use super::output::Output;
use super::{Source, Written};
use crate::catalogue::brand::BrandBody;
use crate::catalogue::price_defaults::DefaultsJson;
use crate::finance::bank_transfers::AccountJson;
use crate::finance::books::accounting::{AccountingJson, settings_of};
use crate::finance::books::{invoices, schedule};
use crate::finance::gift_vouchers::shop::ShopJson;
use crate::identity::accounts::staff;
use crate::identity::audit;
use crate::json::time::Time;
use crate::messages::editor::WordingJson;
use crate::messages::quiet_hours::HoursJson;
use crate::operations::archive::GapJson;

fn templates(source: &Source) -> Vec<Value> {
    let id = |occasion, language| TemplateId { organization: source.organization, occasion, language };
    let ids = Occasion::ALL.iter().flat_map(|occasion| Language::ALL.iter().map(|language| id(*occasion, *language)));
    let own = ids.filter_map(|id| source.state.template(id)).map(|template| {
        json!({
            "occasion": template.id.occasion.name(),
            "language": template.id.language.name(),
            "in_use": template.published.as_ref().map(WordingJson::from_template),
            "draft": template.draft.as_ref().map(WordingJson::from_template),
        })
    });
    own.collect()
}

/// The parts of the archive that were given up. Those of orders are not divided by organization.
pub(super) fn gaps(source: &Source) -> Vec<GapJson> {
    let own = [Stream::Orders, Stream::Audit(AuditLog::from(source.organization))];
    source.state.archive_gaps().filter(|gap| own.contains(&gap.id.stream)).map(|gap| GapJson::new(gap)).collect()
}

pub(super) fn organization(source: &Source, output: &mut Output, name: &str) -> Written {
    let (state, id) = (&source.state, source.organization);
    let (own, mailings) = (state.organization(id), state.mailing_settings(id));
    let json = json!({
        "id": id,
        "name": source.name(),
        "exported_at": Time(source.now_ms),
        "log_index": source.index,
        "archive_gaps": gaps(source),
        "brand": own.map(|own| BrandBody::new(own)),
        "price_defaults": DefaultsJson::new(state, id),
        "customers": crate::customers::settings::SettingsJson::new(&state.customer_settings(id)),
        "retention_months": state.retention_months(id),
        "reminder_hours": mailings.reminder_hours,
        "doors_minutes": mailings.doors_minutes,
        "thanks": mailings.thanks,
        "quiet_hours": HoursJson::from_state(state, id),
        "email_templates": templates(source),
        "widget_sites": state.sites(id),
        "uses_other_register": state.uses_other_register(id),
        "invoices": invoices::SettingsJson::new(state.invoice_settings(id).map(|settings| &**settings)),
        "accounting": AccountingJson::new(&settings_of(state, id)),
        "report_schedule": schedule::schedule_json(state.report_schedule(id).map(|schedule| &**schedule)),
        "bank_account": AccountJson::new(state, id),
        "gift_voucher_shop": ShopJson::new(state, id),
    });
    output.json(name, &json)
}

pub(super) fn staff(source: &Source, output: &mut Output, name: &str) -> Written {
    let all = source.state.staff_of(source.organization);
    output.items(name, all.filter_map(|user| staff::member(user, source.organization)))
}

pub(super) fn audit_log(source: &Source, output: &mut Output, name: &str) -> Written {
    let (log, mut last) = (AuditLog::from(source.organization), 0);
    output.file(name, &format!("{BOM}{}", audit::COLUMNS))?;
    let mut write = |state: &booking::State, entry: &booking::identity::audit::AuditEntry| {
        // Memory may keep an entry that a segment has too.
        if entry.id.number <= last {
            return Ok(());
        }
        last = entry.id.number;
        output.advance(1);
        output.text(&audit::csv_line(&audit::named_json(state, entry)))
    };
    for segment in source.state.segments_after(Stream::Audit(log), 0) {
        let records = source.runtime.block_on(source.app.cluster.read_segment(segment))?.into_iter();
        let entries =
            records.filter_map(|(_, record)| if let Record::AuditEntry(one) = record { Some(one) } else { None });
        source.each(entries, |state, entry| write(state, &entry))?;
    }
    source.each(source.state.audit_entries(log), |state, entry| write(state, entry))
}
