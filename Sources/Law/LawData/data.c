#include "LawData.h"

// `#embed` is C23, which this compiler offers in every mode.
#pragma clang diagnostic ignored "-Wc23-extensions"

// The bytes of each file; a new file is one block here and one line in the table below.
static const unsigned char f_2024_01_01_ad_1[] = {
#embed "Editions/2024-01-01/AD-1.json"
};
static const unsigned char f_2024_01_01_ad_2[] = {
#embed "Editions/2024-01-01/AD-2.json"
};
static const unsigned char f_2024_01_01_cf_1[] = {
#embed "Editions/2024-01-01/CF-1.json"
};
static const unsigned char f_2024_01_01_co_1[] = {
#embed "Editions/2024-01-01/CO-1.json"
};
static const unsigned char f_2024_01_01_cr_1[] = {
#embed "Editions/2024-01-01/CR-1.json"
};
static const unsigned char f_2024_01_01_cr_2[] = {
#embed "Editions/2024-01-01/CR-2.json"
};
static const unsigned char f_2024_01_01_cr_3[] = {
#embed "Editions/2024-01-01/CR-3.json"
};
static const unsigned char f_2024_01_01_cr_4[] = {
#embed "Editions/2024-01-01/CR-4.json"
};
static const unsigned char f_2024_01_01_ct_1[] = {
#embed "Editions/2024-01-01/CT-1.json"
};
static const unsigned char f_2024_01_01_ct_2[] = {
#embed "Editions/2024-01-01/CT-2.json"
};
static const unsigned char f_2024_01_01_cv_1[] = {
#embed "Editions/2024-01-01/CV-1.json"
};
static const unsigned char f_2024_01_01_cv_2[] = {
#embed "Editions/2024-01-01/CV-2.json"
};
static const unsigned char f_2024_01_01_ds_1[] = {
#embed "Editions/2024-01-01/DS-1.json"
};
static const unsigned char f_2024_01_01_ds_2[] = {
#embed "Editions/2024-01-01/DS-2.json"
};
static const unsigned char f_2024_01_01_ed_1[] = {
#embed "Editions/2024-01-01/ED-1.json"
};
static const unsigned char f_2024_01_01_ed_2[] = {
#embed "Editions/2024-01-01/ED-2.json"
};
static const unsigned char f_2024_01_01_fc_1[] = {
#embed "Editions/2024-01-01/FC-1.json"
};
static const unsigned char f_2024_01_01_fp_1[] = {
#embed "Editions/2024-01-01/FP-1.json"
};
static const unsigned char f_2024_01_01_in_1[] = {
#embed "Editions/2024-01-01/IN-1.json"
};
static const unsigned char f_2024_01_01_in_2[] = {
#embed "Editions/2024-01-01/IN-2.json"
};
static const unsigned char f_2024_01_01_in_3[] = {
#embed "Editions/2024-01-01/IN-3.json"
};
static const unsigned char f_2024_01_01_in_4[] = {
#embed "Editions/2024-01-01/IN-4.json"
};
static const unsigned char f_2024_01_01_mr_1[] = {
#embed "Editions/2024-01-01/MR-1.json"
};
static const unsigned char f_2024_01_01_ms_1[] = {
#embed "Editions/2024-01-01/MS-1.json"
};
static const unsigned char f_2024_01_01_ms_2[] = {
#embed "Editions/2024-01-01/MS-2.json"
};
static const unsigned char f_2024_01_01_pl_1[] = {
#embed "Editions/2024-01-01/PL-1.json"
};
static const unsigned char f_2024_01_01_ra_1[] = {
#embed "Editions/2024-01-01/RA-1.json"
};
static const unsigned char f_2024_01_01_ra_2[] = {
#embed "Editions/2024-01-01/RA-2.json"
};
static const unsigned char f_2024_01_01_uc_1[] = {
#embed "Editions/2024-01-01/UC-1.json"
};
static const unsigned char f_2024_01_01_uc_2[] = {
#embed "Editions/2024-01-01/UC-2.json"
};
static const unsigned char f_2024_01_01_up_1[] = {
#embed "Editions/2024-01-01/UP-1.json"
};
static const unsigned char f_2024_01_01_up_2[] = {
#embed "Editions/2024-01-01/UP-2.json"
};
static const unsigned char f_2024_01_01_wn_1[] = {
#embed "Editions/2024-01-01/WN-1.json"
};
static const unsigned char f_2024_01_01_wn_2[] = {
#embed "Editions/2024-01-01/WN-2.json"
};
static const unsigned char f_2024_01_01_breach[] = {
#embed "Editions/2024-01-01/BREACH.json"
};
static const unsigned char f_2024_01_01_casefile[] = {
#embed "Editions/2024-01-01/CASEFILE.json"
};
static const unsigned char f_2024_01_01_claim[] = {
#embed "Editions/2024-01-01/CLAIM.json"
};
static const unsigned char f_2024_01_01_consent[] = {
#embed "Editions/2024-01-01/CONSENT.json"
};
static const unsigned char f_2024_01_01_exchange[] = {
#embed "Editions/2024-01-01/EXCHANGE.json"
};
static const unsigned char f_2024_01_01_inspection[] = {
#embed "Editions/2024-01-01/INSPECTION.json"
};
static const unsigned char f_2024_01_01_publication[] = {
#embed "Editions/2024-01-01/PUBLICATION.json"
};
static const unsigned char f_2024_01_01_request[] = {
#embed "Editions/2024-01-01/REQUEST.json"
};
static const unsigned char f_2024_01_01_reading[] = {
#embed "Editions/2024-01-01/READING.json"
};
static const unsigned char f_2024_01_01_exuser[] = {
#embed "Editions/2024-01-01/EXUSER.json"
};
static const unsigned char f_2024_01_01_exright[] = {
#embed "Editions/2024-01-01/EXRIGHT.json"
};
static const unsigned char f_2024_01_01_resource[] = {
#embed "Editions/2024-01-01/RESOURCE.json"
};
static const unsigned char f_2024_01_01_treaty[] = {
#embed "Editions/2024-01-01/TREATY.json"
};
static const unsigned char f_2024_01_01_enrolment[] = {
#embed "Editions/2024-01-01/ENROLMENT.json"
};
static const unsigned char f_2024_01_01_observation[] = {
#embed "Editions/2024-01-01/OBSERVATION.json"
};
static const unsigned char f_2024_01_01_suggestion[] = {
#embed "Editions/2024-01-01/SUGGESTION.json"
};
static const unsigned char f_2024_01_01_incident[] = {
#embed "Editions/2024-01-01/INCIDENT.json"
};
static const unsigned char f_2024_01_01_demand[] = {
#embed "Editions/2024-01-01/DEMAND.json"
};
static const unsigned char f_2024_01_01_policy[] = {
#embed "Editions/2024-01-01/POLICY.json"
};
static const unsigned char f_2024_01_01_undertaking[] = {
#embed "Editions/2024-01-01/UNDERTAKING.json"
};
static const unsigned char f_2024_01_01_protection[] = {
#embed "Editions/2024-01-01/PROTECTION.json"
};
static const unsigned char f_2024_01_01_transfer[] = {
#embed "Editions/2024-01-01/TRANSFER.json"
};
static const unsigned char f_2024_01_01_outcome[] = {
#embed "Editions/2024-01-01/OUTCOME.json"
};
static const unsigned char f_2024_01_01_agency[] = {
#embed "Editions/2024-01-01/AGENCY.json"
};
static const unsigned char f_2024_01_01_duty[] = {
#embed "Editions/2024-01-01/DUTY.json"
};
static const unsigned char f_2024_01_01_review[] = {
#embed "Editions/2024-01-01/REVIEW.json"
};
static const unsigned char f_2024_01_01_rf_1[] = {
#embed "Editions/2024-01-01/RF-1.json"
};
static const unsigned char f_2024_01_01_likeness[] = {
#embed "Editions/2024-01-01/likeness.json"
};
static const unsigned char f_2024_01_01_account_types[] = {
#embed "Editions/2024-01-01/account_types.json"
};
static const unsigned char f_2024_01_01_audiences[] = {
#embed "Editions/2024-01-01/audiences.json"
};
static const unsigned char f_2024_01_01_blocks[] = {
#embed "Editions/2024-01-01/blocks.json"
};
static const unsigned char f_2024_01_01_calendar[] = {
#embed "Editions/2024-01-01/calendar.json"
};
static const unsigned char f_2024_01_01_clear_texts[] = {
#embed "Editions/2024-01-01/clear_texts.json"
};
static const unsigned char f_2024_01_01_code_lists[] = {
#embed "Editions/2024-01-01/code_lists.json"
};
static const unsigned char f_2024_01_01_collections[] = {
#embed "Editions/2024-01-01/collections.json"
};
static const unsigned char f_2024_01_01_dictionary[] = {
#embed "Editions/2024-01-01/dictionary.json"
};
static const unsigned char f_2024_01_01_envelope[] = {
#embed "Editions/2024-01-01/envelope.json"
};
static const unsigned char f_2024_01_01_examples[] = {
#embed "Editions/2024-01-01/examples.json"
};
static const unsigned char f_2024_01_01_forms[] = {
#embed "Editions/2024-01-01/forms.json"
};
static const unsigned char f_2024_01_01_presentation[] = {
#embed "Editions/2024-01-01/presentation.json"
};
static const unsigned char f_2024_01_01_regions[] = {
#embed "Editions/2024-01-01/regions.json"
};
static const unsigned char f_2024_01_01_rules[] = {
#embed "Editions/2024-01-01/rules.json"
};
static const unsigned char f_2024_01_01_settlements[] = {
#embed "Editions/2024-01-01/settlements.json"
};

static const struct esep_law_file files[] = {
    {"2024-01-01", "AD-1.json", f_2024_01_01_ad_1, sizeof f_2024_01_01_ad_1},
    {"2024-01-01", "AD-2.json", f_2024_01_01_ad_2, sizeof f_2024_01_01_ad_2},
    {"2024-01-01", "CF-1.json", f_2024_01_01_cf_1, sizeof f_2024_01_01_cf_1},
    {"2024-01-01", "CO-1.json", f_2024_01_01_co_1, sizeof f_2024_01_01_co_1},
    {"2024-01-01", "CR-1.json", f_2024_01_01_cr_1, sizeof f_2024_01_01_cr_1},
    {"2024-01-01", "CR-2.json", f_2024_01_01_cr_2, sizeof f_2024_01_01_cr_2},
    {"2024-01-01", "CR-3.json", f_2024_01_01_cr_3, sizeof f_2024_01_01_cr_3},
    {"2024-01-01", "CR-4.json", f_2024_01_01_cr_4, sizeof f_2024_01_01_cr_4},
    {"2024-01-01", "CT-1.json", f_2024_01_01_ct_1, sizeof f_2024_01_01_ct_1},
    {"2024-01-01", "CT-2.json", f_2024_01_01_ct_2, sizeof f_2024_01_01_ct_2},
    {"2024-01-01", "CV-1.json", f_2024_01_01_cv_1, sizeof f_2024_01_01_cv_1},
    {"2024-01-01", "CV-2.json", f_2024_01_01_cv_2, sizeof f_2024_01_01_cv_2},
    {"2024-01-01", "DS-1.json", f_2024_01_01_ds_1, sizeof f_2024_01_01_ds_1},
    {"2024-01-01", "DS-2.json", f_2024_01_01_ds_2, sizeof f_2024_01_01_ds_2},
    {"2024-01-01", "ED-1.json", f_2024_01_01_ed_1, sizeof f_2024_01_01_ed_1},
    {"2024-01-01", "ED-2.json", f_2024_01_01_ed_2, sizeof f_2024_01_01_ed_2},
    {"2024-01-01", "FC-1.json", f_2024_01_01_fc_1, sizeof f_2024_01_01_fc_1},
    {"2024-01-01", "FP-1.json", f_2024_01_01_fp_1, sizeof f_2024_01_01_fp_1},
    {"2024-01-01", "IN-1.json", f_2024_01_01_in_1, sizeof f_2024_01_01_in_1},
    {"2024-01-01", "IN-2.json", f_2024_01_01_in_2, sizeof f_2024_01_01_in_2},
    {"2024-01-01", "IN-3.json", f_2024_01_01_in_3, sizeof f_2024_01_01_in_3},
    {"2024-01-01", "IN-4.json", f_2024_01_01_in_4, sizeof f_2024_01_01_in_4},
    {"2024-01-01", "MR-1.json", f_2024_01_01_mr_1, sizeof f_2024_01_01_mr_1},
    {"2024-01-01", "MS-1.json", f_2024_01_01_ms_1, sizeof f_2024_01_01_ms_1},
    {"2024-01-01", "MS-2.json", f_2024_01_01_ms_2, sizeof f_2024_01_01_ms_2},
    {"2024-01-01", "PL-1.json", f_2024_01_01_pl_1, sizeof f_2024_01_01_pl_1},
    {"2024-01-01", "RA-1.json", f_2024_01_01_ra_1, sizeof f_2024_01_01_ra_1},
    {"2024-01-01", "RA-2.json", f_2024_01_01_ra_2, sizeof f_2024_01_01_ra_2},
    {"2024-01-01", "UC-1.json", f_2024_01_01_uc_1, sizeof f_2024_01_01_uc_1},
    {"2024-01-01", "UC-2.json", f_2024_01_01_uc_2, sizeof f_2024_01_01_uc_2},
    {"2024-01-01", "UP-1.json", f_2024_01_01_up_1, sizeof f_2024_01_01_up_1},
    {"2024-01-01", "UP-2.json", f_2024_01_01_up_2, sizeof f_2024_01_01_up_2},
    {"2024-01-01", "WN-1.json", f_2024_01_01_wn_1, sizeof f_2024_01_01_wn_1},
    {"2024-01-01", "WN-2.json", f_2024_01_01_wn_2, sizeof f_2024_01_01_wn_2},
    {"2024-01-01", "BREACH.json", f_2024_01_01_breach, sizeof f_2024_01_01_breach},
    {"2024-01-01", "CASEFILE.json", f_2024_01_01_casefile, sizeof f_2024_01_01_casefile},
    {"2024-01-01", "CLAIM.json", f_2024_01_01_claim, sizeof f_2024_01_01_claim},
    {"2024-01-01", "CONSENT.json", f_2024_01_01_consent, sizeof f_2024_01_01_consent},
    {"2024-01-01", "EXCHANGE.json", f_2024_01_01_exchange, sizeof f_2024_01_01_exchange},
    {"2024-01-01", "INSPECTION.json", f_2024_01_01_inspection, sizeof f_2024_01_01_inspection},
    {"2024-01-01", "PUBLICATION.json", f_2024_01_01_publication, sizeof f_2024_01_01_publication},
    {"2024-01-01", "REQUEST.json", f_2024_01_01_request, sizeof f_2024_01_01_request},
    {"2024-01-01", "READING.json", f_2024_01_01_reading, sizeof f_2024_01_01_reading},
    {"2024-01-01", "EXUSER.json", f_2024_01_01_exuser, sizeof f_2024_01_01_exuser},
    {"2024-01-01", "EXRIGHT.json", f_2024_01_01_exright, sizeof f_2024_01_01_exright},
    {"2024-01-01", "RESOURCE.json", f_2024_01_01_resource, sizeof f_2024_01_01_resource},
    {"2024-01-01", "TREATY.json", f_2024_01_01_treaty, sizeof f_2024_01_01_treaty},
    {"2024-01-01", "ENROLMENT.json", f_2024_01_01_enrolment, sizeof f_2024_01_01_enrolment},
    {"2024-01-01", "OBSERVATION.json", f_2024_01_01_observation, sizeof f_2024_01_01_observation},
    {"2024-01-01", "SUGGESTION.json", f_2024_01_01_suggestion, sizeof f_2024_01_01_suggestion},
    {"2024-01-01", "INCIDENT.json", f_2024_01_01_incident, sizeof f_2024_01_01_incident},
    {"2024-01-01", "DEMAND.json", f_2024_01_01_demand, sizeof f_2024_01_01_demand},
    {"2024-01-01", "POLICY.json", f_2024_01_01_policy, sizeof f_2024_01_01_policy},
    {"2024-01-01", "UNDERTAKING.json", f_2024_01_01_undertaking, sizeof f_2024_01_01_undertaking},
    {"2024-01-01", "PROTECTION.json", f_2024_01_01_protection, sizeof f_2024_01_01_protection},
    {"2024-01-01", "TRANSFER.json", f_2024_01_01_transfer, sizeof f_2024_01_01_transfer},
    {"2024-01-01", "OUTCOME.json", f_2024_01_01_outcome, sizeof f_2024_01_01_outcome},
    {"2024-01-01", "AGENCY.json", f_2024_01_01_agency, sizeof f_2024_01_01_agency},
    {"2024-01-01", "DUTY.json", f_2024_01_01_duty, sizeof f_2024_01_01_duty},
    {"2024-01-01", "REVIEW.json", f_2024_01_01_review, sizeof f_2024_01_01_review},
    {"2024-01-01", "RF-1.json", f_2024_01_01_rf_1, sizeof f_2024_01_01_rf_1},
    {"2024-01-01", "likeness.json", f_2024_01_01_likeness, sizeof f_2024_01_01_likeness},
    {"2024-01-01", "account_types.json", f_2024_01_01_account_types, sizeof f_2024_01_01_account_types},
    {"2024-01-01", "audiences.json", f_2024_01_01_audiences, sizeof f_2024_01_01_audiences},
    {"2024-01-01", "blocks.json", f_2024_01_01_blocks, sizeof f_2024_01_01_blocks},
    {"2024-01-01", "calendar.json", f_2024_01_01_calendar, sizeof f_2024_01_01_calendar},
    {"2024-01-01", "clear_texts.json", f_2024_01_01_clear_texts, sizeof f_2024_01_01_clear_texts},
    {"2024-01-01", "code_lists.json", f_2024_01_01_code_lists, sizeof f_2024_01_01_code_lists},
    {"2024-01-01", "collections.json", f_2024_01_01_collections, sizeof f_2024_01_01_collections},
    {"2024-01-01", "dictionary.json", f_2024_01_01_dictionary, sizeof f_2024_01_01_dictionary},
    {"2024-01-01", "envelope.json", f_2024_01_01_envelope, sizeof f_2024_01_01_envelope},
    {"2024-01-01", "examples.json", f_2024_01_01_examples, sizeof f_2024_01_01_examples},
    {"2024-01-01", "forms.json", f_2024_01_01_forms, sizeof f_2024_01_01_forms},
    {"2024-01-01", "presentation.json", f_2024_01_01_presentation, sizeof f_2024_01_01_presentation},
    {"2024-01-01", "regions.json", f_2024_01_01_regions, sizeof f_2024_01_01_regions},
    {"2024-01-01", "rules.json", f_2024_01_01_rules, sizeof f_2024_01_01_rules},
    {"2024-01-01", "settlements.json", f_2024_01_01_settlements, sizeof f_2024_01_01_settlements},
};

size_t esep_law_file_count(void) { return sizeof files / sizeof files[0]; }

struct esep_law_file esep_law_file_at(size_t position) { return files[position]; }

// Files of earlier releases that differ from those of the next one. A release did not have the files of length 0.
static const unsigned char o_account_types[] = {
#embed "Released/3/account_types.json"
};
static const unsigned char o_ad_1[] = {
#embed "Released/3/AD-1.json"
};
static const unsigned char o_blocks[] = {
#embed "Released/3/blocks.json"
};
static const unsigned char o_cr_1[] = {
#embed "Released/3/CR-1.json"
};
static const unsigned char o_cr_2[] = {
#embed "Released/3/CR-2.json"
};
static const unsigned char o_cr_4[] = {
#embed "Released/3/CR-4.json"
};
static const unsigned char o_ct_1[] = {
#embed "Released/3/CT-1.json"
};
static const unsigned char o_cv_2[] = {
#embed "Released/3/CV-2.json"
};
static const unsigned char o_casefile[] = {
#embed "Released/3/CASEFILE.json"
};
static const unsigned char o_claim[] = {
#embed "Released/3/CLAIM.json"
};
static const unsigned char o_in_1[] = {
#embed "Released/3/IN-1.json"
};
static const unsigned char o_inspection[] = {
#embed "Released/3/INSPECTION.json"
};
static const unsigned char o_request[] = {
#embed "Released/3/REQUEST.json"
};
static const unsigned char o_exchange[] = {
#embed "Released/3/EXCHANGE.json"
};
static const unsigned char o_publication[] = {
#embed "Released/3/PUBLICATION.json"
};
static const unsigned char o_ed_1[] = {
#embed "Released/3/ED-1.json"
};
static const unsigned char o_fc_1[] = {
#embed "Released/3/FC-1.json"
};
static const unsigned char o_ra_2[] = {
#embed "Released/3/RA-2.json"
};
static const unsigned char o_rules[] = {
#embed "Released/3/rules.json"
};
static const unsigned char o_1_ad_1[] = {
#embed "Released/1/AD-1.json"
};
static const unsigned char o_1_cr_1[] = {
#embed "Released/1/CR-1.json"
};
static const unsigned char o_1_cr_2[] = {
#embed "Released/1/CR-2.json"
};
static const unsigned char o_1_cr_3[] = {
#embed "Released/1/CR-3.json"
};
static const unsigned char o_1_ct_1[] = {
#embed "Released/1/CT-1.json"
};
static const unsigned char o_1_cv_2[] = {
#embed "Released/1/CV-2.json"
};
static const unsigned char o_1_in_1[] = {
#embed "Released/1/IN-1.json"
};
static const unsigned char o_1_uc_2[] = {
#embed "Released/1/UC-2.json"
};
static const unsigned char o_1_up_2[] = {
#embed "Released/1/UP-2.json"
};
static const unsigned char o_1_code_lists[] = {
#embed "Released/1/code_lists.json"
};
static const unsigned char o_1_envelope[] = {
#embed "Released/1/envelope.json"
};
static const unsigned char o_1_examples[] = {
#embed "Released/1/examples.json"
};
static const unsigned char o_1_forms[] = {
#embed "Released/1/forms.json"
};
static const unsigned char o_1_likeness[] = {
#embed "Released/1/likeness.json"
};
static const unsigned char o_1_rules[] = {
#embed "Released/1/rules.json"
};
static const unsigned char o_4_account_types[] = {
#embed "Released/4/account_types.json"
};
static const unsigned char o_4_blocks[] = {
#embed "Released/4/blocks.json"
};
static const unsigned char o_4_code_lists[] = {
#embed "Released/4/code_lists.json"
};
static const unsigned char o_4_cr_1[] = {
#embed "Released/4/CR-1.json"
};
static const unsigned char o_4_cr_2[] = {
#embed "Released/4/CR-2.json"
};
static const unsigned char o_4_ct_1[] = {
#embed "Released/4/CT-1.json"
};
static const unsigned char o_4_ad_1[] = {
#embed "Released/4/AD-1.json"
};
static const unsigned char o_4_inspection[] = {
#embed "Released/4/INSPECTION.json"
};
static const unsigned char o_4_ra_2[] = {
#embed "Released/4/RA-2.json"
};
static const unsigned char o_4_request[] = {
#embed "Released/4/REQUEST.json"
};
static const unsigned char o_4_regions[] = {
#embed "Released/4/regions.json"
};
static const unsigned char o_4_envelope[] = {
#embed "Released/4/envelope.json"
};
static const unsigned char o_4_forms[] = {
#embed "Released/4/forms.json"
};
static const unsigned char o_4_rules[] = {
#embed "Released/4/rules.json"
};
static const unsigned char o_5_cr_1[] = {
#embed "Released/5/CR-1.json"
};
static const unsigned char o_5_code_lists[] = {
#embed "Released/5/code_lists.json"
};
static const unsigned char o_5_breach[] = {
#embed "Released/5/BREACH.json"
};
static const unsigned char o_5_casefile[] = {
#embed "Released/5/CASEFILE.json"
};
static const unsigned char o_5_incident[] = {
#embed "Released/5/INCIDENT.json"
};
static const unsigned char o_5_outcome[] = {
#embed "Released/5/OUTCOME.json"
};
static const unsigned char o_5_pl_1[] = {
#embed "Released/5/PL-1.json"
};
static const unsigned char o_5_review[] = {
#embed "Released/5/REVIEW.json"
};
static const unsigned char o_5_suggestion[] = {
#embed "Released/5/SUGGESTION.json"
};
static const unsigned char o_5_inspection[] = {
#embed "Released/5/INSPECTION.json"
};
static const unsigned char o_5_envelope[] = {
#embed "Released/5/envelope.json"
};
static const unsigned char o_5_rules[] = {
#embed "Released/5/rules.json"
};
static const unsigned char o_6_request[] = {
#embed "Released/6/REQUEST.json"
};
static const unsigned char o_6_account_types[] = {
#embed "Released/6/account_types.json"
};
static const unsigned char o_6_rules[] = {
#embed "Released/6/rules.json"
};
static const unsigned char o_6_inspection[] = {
#embed "Released/6/INSPECTION.json"
};
static const unsigned char o_6_publication[] = {
#embed "Released/6/PUBLICATION.json"
};
static const unsigned char o_6_in_1[] = {
#embed "Released/6/IN-1.json"
};
static const unsigned char o_6_cr_2[] = {
#embed "Released/6/CR-2.json"
};
static const unsigned char o_6_fc_1[] = {
#embed "Released/6/FC-1.json"
};
static const unsigned char o_6_exchange[] = {
#embed "Released/6/EXCHANGE.json"
};
static const unsigned char o_6_forms[] = {
#embed "Released/6/forms.json"
};
static const unsigned char o_6_envelope[] = {
#embed "Released/6/envelope.json"
};
static const unsigned char o_7_envelope[] = {
#embed "Released/7/envelope.json"
};
static const unsigned char o_7_code_lists[] = {
#embed "Released/7/code_lists.json"
};
static const unsigned char o_7_rules[] = {
#embed "Released/7/rules.json"
};
static const unsigned char o_7_settlements[] = {
#embed "Released/7/settlements.json"
};
static const unsigned char o_7_cr_2[] = {
#embed "Released/7/CR-2.json"
};
static const unsigned char o_7_cr_3[] = {
#embed "Released/7/CR-3.json"
};
static const unsigned char o_7_ct_1[] = {
#embed "Released/7/CT-1.json"
};
static const unsigned char o_7_ct_2[] = {
#embed "Released/7/CT-2.json"
};
static const unsigned char o_7_fp_1[] = {
#embed "Released/7/FP-1.json"
};
static const unsigned char o_7_account_types[] = {
#embed "Released/7/account_types.json"
};
static const unsigned char o_7_agency[] = {
#embed "Released/7/AGENCY.json"
};
static const unsigned char o_7_breach[] = {
#embed "Released/7/BREACH.json"
};
static const unsigned char o_7_casefile[] = {
#embed "Released/7/CASEFILE.json"
};
static const unsigned char o_7_claim[] = {
#embed "Released/7/CLAIM.json"
};
static const unsigned char o_7_consent[] = {
#embed "Released/7/CONSENT.json"
};
static const unsigned char o_7_cr_1[] = {
#embed "Released/7/CR-1.json"
};
static const unsigned char o_7_demand[] = {
#embed "Released/7/DEMAND.json"
};
static const unsigned char o_7_duty[] = {
#embed "Released/7/DUTY.json"
};
static const unsigned char o_7_exchange[] = {
#embed "Released/7/EXCHANGE.json"
};
static const unsigned char o_7_exright[] = {
#embed "Released/7/EXRIGHT.json"
};
static const unsigned char o_7_exuser[] = {
#embed "Released/7/EXUSER.json"
};
static const unsigned char o_7_incident[] = {
#embed "Released/7/INCIDENT.json"
};
static const unsigned char o_7_inspection[] = {
#embed "Released/7/INSPECTION.json"
};
static const unsigned char o_7_ms_1[] = {
#embed "Released/7/MS-1.json"
};
static const unsigned char o_7_ms_2[] = {
#embed "Released/7/MS-2.json"
};
static const unsigned char o_7_outcome[] = {
#embed "Released/7/OUTCOME.json"
};
static const unsigned char o_7_protection[] = {
#embed "Released/7/PROTECTION.json"
};
static const unsigned char o_7_publication[] = {
#embed "Released/7/PUBLICATION.json"
};
static const unsigned char o_7_ra_1[] = {
#embed "Released/7/RA-1.json"
};
static const unsigned char o_7_ra_2[] = {
#embed "Released/7/RA-2.json"
};
static const unsigned char o_7_reading[] = {
#embed "Released/7/READING.json"
};
static const unsigned char o_7_request[] = {
#embed "Released/7/REQUEST.json"
};
static const unsigned char o_7_review[] = {
#embed "Released/7/REVIEW.json"
};
static const unsigned char o_7_suggestion[] = {
#embed "Released/7/SUGGESTION.json"
};
static const unsigned char o_7_transfer[] = {
#embed "Released/7/TRANSFER.json"
};
static const unsigned char o_7_uc_1[] = {
#embed "Released/7/UC-1.json"
};
static const unsigned char o_7_uc_2[] = {
#embed "Released/7/UC-2.json"
};
static const unsigned char o_7_undertaking[] = {
#embed "Released/7/UNDERTAKING.json"
};
static const unsigned char o_7_up_1[] = {
#embed "Released/7/UP-1.json"
};
static const unsigned char o_7_up_2[] = {
#embed "Released/7/UP-2.json"
};
static const unsigned char o_7_wn_1[] = {
#embed "Released/7/WN-1.json"
};
static const unsigned char o_7_wn_2[] = {
#embed "Released/7/WN-2.json"
};
static const unsigned char o_7_regions[] = {
#embed "Released/7/regions.json"
};
static const unsigned char o_7_blocks[] = {
#embed "Released/7/blocks.json"
};
static const unsigned char o_7_forms[] = {
#embed "Released/7/forms.json"
};
static const unsigned char o_7_likeness[] = {
#embed "Released/7/likeness.json"
};
static const unsigned char o_7_ad_1[] = {
#embed "Released/7/AD-1.json"
};
static const unsigned char o_7_ad_2[] = {
#embed "Released/7/AD-2.json"
};
static const unsigned char o_7_cf_1[] = {
#embed "Released/7/CF-1.json"
};
static const unsigned char o_7_cv_1[] = {
#embed "Released/7/CV-1.json"
};
static const unsigned char o_7_ds_1[] = {
#embed "Released/7/DS-1.json"
};
static const unsigned char o_7_ds_2[] = {
#embed "Released/7/DS-2.json"
};
static const unsigned char o_7_fc_1[] = {
#embed "Released/7/FC-1.json"
};
static const unsigned char o_7_mr_1[] = {
#embed "Released/7/MR-1.json"
};
static const unsigned char o_7_presentation[] = {
#embed "Released/7/presentation.json"
};
static const unsigned char o_7_rf_1[] = {
#embed "Released/7/RF-1.json"
};
static const unsigned char o_7_ed_2[] = {
#embed "Released/7/ED-2.json"
};
static const unsigned char o_7_in_4[] = {
#embed "Released/7/IN-4.json"
};
static const unsigned char o_7_examples[] = {
#embed "Released/7/examples.json"
};
static const unsigned char o_7_collections[] = {
#embed "Released/7/collections.json"
};

static const struct esep_law_file released[] = {
    {"7", "collections.json", o_7_collections, sizeof o_7_collections},
    {"7", "audiences.json", o_account_types, 0},
    {"7", "examples.json", o_7_examples, sizeof o_7_examples},
    {"7", "IN-4.json", o_7_in_4, sizeof o_7_in_4},
    {"7", "ED-2.json", o_7_ed_2, sizeof o_7_ed_2},
    {"7", "RF-1.json", o_7_rf_1, sizeof o_7_rf_1},
    {"7", "presentation.json", o_7_presentation, sizeof o_7_presentation},
    {"7", "MR-1.json", o_7_mr_1, sizeof o_7_mr_1},
    {"7", "FC-1.json", o_7_fc_1, sizeof o_7_fc_1},
    {"7", "DS-2.json", o_7_ds_2, sizeof o_7_ds_2},
    {"7", "DS-1.json", o_7_ds_1, sizeof o_7_ds_1},
    {"7", "CV-1.json", o_7_cv_1, sizeof o_7_cv_1},
    {"7", "CF-1.json", o_7_cf_1, sizeof o_7_cf_1},
    {"7", "AD-2.json", o_7_ad_2, sizeof o_7_ad_2},
    {"7", "AD-1.json", o_7_ad_1, sizeof o_7_ad_1},
    {"7", "likeness.json", o_7_likeness, sizeof o_7_likeness},
    {"7", "forms.json", o_7_forms, sizeof o_7_forms},
    {"7", "blocks.json", o_7_blocks, sizeof o_7_blocks},
    {"7", "regions.json", o_7_regions, sizeof o_7_regions},
    {"7", "WN-2.json", o_7_wn_2, sizeof o_7_wn_2},
    {"7", "WN-1.json", o_7_wn_1, sizeof o_7_wn_1},
    {"7", "UP-2.json", o_7_up_2, sizeof o_7_up_2},
    {"7", "UP-1.json", o_7_up_1, sizeof o_7_up_1},
    {"7", "UNDERTAKING.json", o_7_undertaking, sizeof o_7_undertaking},
    {"7", "UC-2.json", o_7_uc_2, sizeof o_7_uc_2},
    {"7", "UC-1.json", o_7_uc_1, sizeof o_7_uc_1},
    {"7", "TRANSFER.json", o_7_transfer, sizeof o_7_transfer},
    {"7", "SUGGESTION.json", o_7_suggestion, sizeof o_7_suggestion},
    {"7", "REVIEW.json", o_7_review, sizeof o_7_review},
    {"7", "REQUEST.json", o_7_request, sizeof o_7_request},
    {"7", "READING.json", o_7_reading, sizeof o_7_reading},
    {"7", "RA-2.json", o_7_ra_2, sizeof o_7_ra_2},
    {"7", "RA-1.json", o_7_ra_1, sizeof o_7_ra_1},
    {"7", "PUBLICATION.json", o_7_publication, sizeof o_7_publication},
    {"7", "PROTECTION.json", o_7_protection, sizeof o_7_protection},
    {"7", "OUTCOME.json", o_7_outcome, sizeof o_7_outcome},
    {"7", "MS-2.json", o_7_ms_2, sizeof o_7_ms_2},
    {"7", "MS-1.json", o_7_ms_1, sizeof o_7_ms_1},
    {"7", "INSPECTION.json", o_7_inspection, sizeof o_7_inspection},
    {"7", "INCIDENT.json", o_7_incident, sizeof o_7_incident},
    {"7", "EXUSER.json", o_7_exuser, sizeof o_7_exuser},
    {"7", "EXRIGHT.json", o_7_exright, sizeof o_7_exright},
    {"7", "EXCHANGE.json", o_7_exchange, sizeof o_7_exchange},
    {"7", "DUTY.json", o_7_duty, sizeof o_7_duty},
    {"7", "DEMAND.json", o_7_demand, sizeof o_7_demand},
    {"7", "CR-1.json", o_7_cr_1, sizeof o_7_cr_1},
    {"7", "CONSENT.json", o_7_consent, sizeof o_7_consent},
    {"7", "CLAIM.json", o_7_claim, sizeof o_7_claim},
    {"7", "CASEFILE.json", o_7_casefile, sizeof o_7_casefile},
    {"7", "BREACH.json", o_7_breach, sizeof o_7_breach},
    {"7", "AGENCY.json", o_7_agency, sizeof o_7_agency},
    {"7", "account_types.json", o_7_account_types, sizeof o_7_account_types},
    {"7", "FP-1.json", o_7_fp_1, sizeof o_7_fp_1},
    {"7", "CT-2.json", o_7_ct_2, sizeof o_7_ct_2},
    {"7", "CT-1.json", o_7_ct_1, sizeof o_7_ct_1},
    {"7", "CR-3.json", o_7_cr_3, sizeof o_7_cr_3},
    {"7", "CR-2.json", o_7_cr_2, sizeof o_7_cr_2},
    {"7", "settlements.json", o_7_settlements, sizeof o_7_settlements},
    {"7", "rules.json", o_7_rules, sizeof o_7_rules},
    {"7", "code_lists.json", o_7_code_lists, sizeof o_7_code_lists},
    {"7", "envelope.json", o_7_envelope, sizeof o_7_envelope},
    {"6", "REQUEST.json", o_6_request, sizeof o_6_request},
    {"6", "account_types.json", o_6_account_types, sizeof o_6_account_types},
    {"6", "rules.json", o_6_rules, sizeof o_6_rules},
    {"6", "INSPECTION.json", o_6_inspection, sizeof o_6_inspection},
    {"6", "PUBLICATION.json", o_6_publication, sizeof o_6_publication},
    {"6", "IN-1.json", o_6_in_1, sizeof o_6_in_1},
    {"6", "CR-2.json", o_6_cr_2, sizeof o_6_cr_2},
    {"6", "FC-1.json", o_6_fc_1, sizeof o_6_fc_1},
    {"6", "EXCHANGE.json", o_6_exchange, sizeof o_6_exchange},
    {"6", "forms.json", o_6_forms, sizeof o_6_forms},
    {"6", "envelope.json", o_6_envelope, sizeof o_6_envelope},
    {"5", "CR-1.json", o_5_cr_1, sizeof o_5_cr_1},
    {"5", "code_lists.json", o_5_code_lists, sizeof o_5_code_lists},
    {"5", "BREACH.json", o_5_breach, sizeof o_5_breach},
    {"5", "CASEFILE.json", o_5_casefile, sizeof o_5_casefile},
    {"5", "INCIDENT.json", o_5_incident, sizeof o_5_incident},
    {"5", "OUTCOME.json", o_5_outcome, sizeof o_5_outcome},
    {"5", "PL-1.json", o_5_pl_1, sizeof o_5_pl_1},
    {"5", "REVIEW.json", o_5_review, sizeof o_5_review},
    {"5", "SUGGESTION.json", o_5_suggestion, sizeof o_5_suggestion},
    {"5", "INSPECTION.json", o_5_inspection, sizeof o_5_inspection},
    {"5", "envelope.json", o_5_envelope, sizeof o_5_envelope},
    {"5", "rules.json", o_5_rules, sizeof o_5_rules},
    {"4", "account_types.json", o_4_account_types, sizeof o_4_account_types},
    {"4", "blocks.json", o_4_blocks, sizeof o_4_blocks},
    {"4", "clear_texts.json", o_account_types, 0},
    {"4", "code_lists.json", o_4_code_lists, sizeof o_4_code_lists},
    {"4", "CR-1.json", o_4_cr_1, sizeof o_4_cr_1},
    {"4", "CR-2.json", o_4_cr_2, sizeof o_4_cr_2},
    {"4", "CT-1.json", o_4_ct_1, sizeof o_4_ct_1},
    {"4", "AD-1.json", o_4_ad_1, sizeof o_4_ad_1},
    {"4", "INSPECTION.json", o_4_inspection, sizeof o_4_inspection},
    {"4", "RA-2.json", o_4_ra_2, sizeof o_4_ra_2},
    {"4", "REQUEST.json", o_4_request, sizeof o_4_request},
    {"4", "regions.json", o_4_regions, sizeof o_4_regions},
    {"4", "envelope.json", o_4_envelope, sizeof o_4_envelope},
    {"4", "forms.json", o_4_forms, sizeof o_4_forms},
    {"4", "presentation.json", o_account_types, 0},
    {"4", "rules.json", o_4_rules, sizeof o_4_rules},
    {"3", "AD-1.json", o_ad_1, sizeof o_ad_1},
    {"3", "blocks.json", o_blocks, sizeof o_blocks},
    {"3", "BREACH.json", o_account_types, 0},
    {"3", "CONSENT.json", o_account_types, 0},
    {"3", "READING.json", o_account_types, 0},
    {"3", "EXUSER.json", o_account_types, 0},
    {"3", "EXRIGHT.json", o_account_types, 0},
    {"3", "RESOURCE.json", o_account_types, 0},
    {"3", "TREATY.json", o_account_types, 0},
    {"3", "ENROLMENT.json", o_account_types, 0},
    {"3", "OBSERVATION.json", o_account_types, 0},
    {"3", "SUGGESTION.json", o_account_types, 0},
    {"3", "INCIDENT.json", o_account_types, 0},
    {"3", "DEMAND.json", o_account_types, 0},
    {"3", "POLICY.json", o_account_types, 0},
    {"3", "UNDERTAKING.json", o_account_types, 0},
    {"3", "PROTECTION.json", o_account_types, 0},
    {"3", "TRANSFER.json", o_account_types, 0},
    {"3", "OUTCOME.json", o_account_types, 0},
    {"3", "AGENCY.json", o_account_types, 0},
    {"3", "DUTY.json", o_account_types, 0},
    {"3", "REVIEW.json", o_account_types, 0},
    {"3", "CR-1.json", o_cr_1, sizeof o_cr_1},
    {"3", "CR-2.json", o_cr_2, sizeof o_cr_2},
    {"3", "CR-4.json", o_cr_4, sizeof o_cr_4},
    {"3", "CT-1.json", o_ct_1, sizeof o_ct_1},
    {"3", "CT-2.json", o_account_types, 0},
    {"3", "CV-2.json", o_cv_2, sizeof o_cv_2},
    {"3", "ED-1.json", o_ed_1, sizeof o_ed_1},
    {"3", "CASEFILE.json", o_casefile, sizeof o_casefile},
    {"3", "CLAIM.json", o_claim, sizeof o_claim},
    {"3", "IN-1.json", o_in_1, sizeof o_in_1},
    {"3", "INSPECTION.json", o_inspection, sizeof o_inspection},
    {"3", "FC-1.json", o_fc_1, sizeof o_fc_1},
    {"3", "EXCHANGE.json", o_exchange, sizeof o_exchange},
    {"3", "PUBLICATION.json", o_publication, sizeof o_publication},
    {"3", "REQUEST.json", o_request, sizeof o_request},
    {"3", "account_types.json", o_account_types, sizeof o_account_types},
    {"3", "collections.json", o_account_types, 0},
    {"3", "RA-2.json", o_ra_2, sizeof o_ra_2},
    {"3", "rules.json", o_rules, sizeof o_rules},
    {"1", "AD-1.json", o_1_ad_1, sizeof o_1_ad_1},
    {"1", "CR-1.json", o_1_cr_1, sizeof o_1_cr_1},
    {"1", "CR-2.json", o_1_cr_2, sizeof o_1_cr_2},
    {"1", "CR-3.json", o_1_cr_3, sizeof o_1_cr_3},
    {"1", "CT-1.json", o_1_ct_1, sizeof o_1_ct_1},
    {"1", "CV-2.json", o_1_cv_2, sizeof o_1_cv_2},
    {"1", "IN-1.json", o_1_in_1, sizeof o_1_in_1},
    {"1", "UC-2.json", o_1_uc_2, sizeof o_1_uc_2},
    {"1", "UP-2.json", o_1_up_2, sizeof o_1_up_2},
    {"1", "code_lists.json", o_1_code_lists, sizeof o_1_code_lists},
    {"1", "envelope.json", o_1_envelope, sizeof o_1_envelope},
    {"1", "examples.json", o_1_examples, sizeof o_1_examples},
    {"1", "forms.json", o_1_forms, sizeof o_1_forms},
    {"1", "likeness.json", o_1_likeness, sizeof o_1_likeness},
    {"1", "rules.json", o_1_rules, sizeof o_1_rules},
    {"1", "CASEFILE.json", o_account_types, 0},
    {"1", "CLAIM.json", o_account_types, 0},
    {"1", "EXCHANGE.json", o_account_types, 0},
    {"1", "INSPECTION.json", o_account_types, 0},
    {"1", "PUBLICATION.json", o_account_types, 0},
    {"1", "REQUEST.json", o_account_types, 0},
    {"1", "RF-1.json", o_account_types, 0},
};

size_t esep_released_file_count(void) { return sizeof released / sizeof released[0]; }

struct esep_law_file esep_released_file_at(size_t position) { return released[position]; }

// What the generator tells beside the editions: no part of any of them, and read by it alone.
static const unsigned char s_recipes[] = {
#embed "Stories/recipes.json"
};
static const unsigned char s_lives[] = {
#embed "Stories/lives.json"
};
static const unsigned char s_faults[] = {
#embed "Stories/faults.json"
};
static const unsigned char s_beside[] = {
#embed "Stories/beside.json"
};
static const unsigned char s_year[] = {
#embed "Stories/offences_of_a_year.csv"
};

static const struct esep_law_file stories[] = {
    {"", "recipes.json", s_recipes, sizeof s_recipes},
    {"", "lives.json", s_lives, sizeof s_lives},
    {"", "faults.json", s_faults, sizeof s_faults},
    {"", "beside.json", s_beside, sizeof s_beside},
    {"", "offences_of_a_year.csv", s_year, sizeof s_year},
};

size_t esep_story_file_count(void) { return sizeof stories / sizeof stories[0]; }

struct esep_law_file esep_story_file_at(size_t position) { return stories[position]; }
