## contracts/api/src/action/error.rs

why-action-too-many = una propuesta tiene como máximo { $limit } acciones, no { $found }
why-action-wrong-coin-count = un importe indica de 1 a { $limit } monedas, no { $found }
why-treasury-zero-amount = el importe en { $denom } debe ser mayor que 0
why-action-zero-amount = el importe en { $denom } debe ser mayor que 0
why-action-duplicate-denom = { $denom } aparece dos veces en un mismo importe
why-action-amount-overflow = los importes en { $denom } suman más de { $max }
why-action-too-many-bytes = las acciones de una propuesta ocupan como máximo { $limit } bytes, no { $bytes }
why-action-mixed-procedures = las acciones corresponden a dos reglas de votación, «{ $first }» y «{ $second }»: abre una propuesta para cada una
why-action-rescind-must-be-alone = una revocación debe ser la única acción de su propuesta: se decide por la regla de votación de lo que revoca
why-action-veto-must-be-alone = un veto debe ser la única acción de su propuesta: una vez abierto, suspende la decisión a la que se refiere
why-action-call-target-forbidden = una llamada no puede dirigirse a { $contract }, { $why }
why-action-call-message-invalid = el mensaje de una llamada no es un JSON con números enteros, que es lo que aceptan los contratos
why-action-code-unusable = el código { $code_id } { $why }
why-action-outdated = se redactó sobre { $what } { $written }, pero está en vigor la { $current }: redáctalo de nuevo
why-change-wrong-count = una lista de cambios tiene de 1 a { $limit } entradas, no { $found }
why-change-does-not-fit = el cambio { $number } nombra una regla de votación o cargo que no existe, o un ajuste que no le corresponde
why-change-conflict = el cambio { $number } afecta a una regla que otra decisión ya cambió: redáctalo de nuevo
why-change-superseded = una propuesta posterior ya ha decidido el mismo asunto
why-change-bylaws-outdated = las reglas electorales cambiaron después de abrirse esta propuesta: redáctala de nuevo
why-change-bylaws-twice = una propuesta cambia las reglas electorales en una sola acción
why-action-charter-outdated = se redactó sobre la versión { $written } de las reglas, pero está en vigor la { $current }: redáctalo de nuevo
why-word-revision = la revisión
why-action-not-rescindable = la propuesta { $proposal } figura como «{ $status }»: solo se puede revocar una aprobada

## contracts/proxy/src/error.rs

why-proxy-coins = no se pueden enviar monedas a un grupo de otro sitio
why-proxy-too-long = un mensaje tiene como máximo { $limit } bytes, no { $bytes }
why-proxy-not-carried = este mensaje no se puede enviar a un grupo de otro sitio
why-proxy-other-terms = la oferta difiere de las condiciones del vínculo
why-proxy-ended = el vínculo con el grupo de otro sitio ha terminado
why-proxy-still-reviews = solo un grupo de supervisión de otro sitio puede terminar su revisión, salvo que lleve 90 días sin responder
why-proxy-silent = el grupo de supervisión de otro sitio lleva 90 días sin responder
why-proxy-unknown-proposal = el grupo de otro sitio no conoce la propuesta { $proposal }
why-proxy-no-books = el socio no ha comunicado sus cuentas
why-proxy-no-document = el socio no ha comunicado ese documento

## contracts/api/src/charter/check.rs

why-relay-buffer = el margen de retransmisión
why-execution-window = el plazo de ejecución
why-key-notice = el preaviso para quitar una cartera
why-weight-notice = el preaviso para subir un peso
why-group-accounts = cuentas del grupo
why-trusted-code = códigos de confianza
why-documents-of-admission = documentos para la admisión
why-longest-lead-time-of-admission = el plazo de decisión máximo para la admisión
why-admissions-note = la nota de admisión
why-procedures-name = el nombre de la regla de votación
why-kinds-of-procedure = tipos de asunto por regla de votación
why-denominations-of-bar = monedas por umbral
why-word-procedures = reglas de votación
why-word-stages = etapas
why-word-denomination = la moneda

## contracts/api/src/charter/error.rs

why-charter-no-procedure = las reglas necesitan al menos una regla de votación
why-charter-last-must-cover-everything = la última regla de votación, «{ $name }», debe abarcarlo todo
why-charter-duplicate-procedure = la regla de votación «{ $name }» aparece dos veces en las reglas
why-charter-procedure-unreachable = la regla de votación «{ $name }» va después de una que lo abarca todo y nunca se usaría
why-charter-procedure-name-length = el nombre de una regla de votación debe ocupar de 1 a { $limit } bytes, no { $bytes }
why-charter-covers-nothing = la regla de votación «{ $name }» no abarca ninguna acción
why-charter-spends-above-invalid = regla de votación «{ $name }»: los importes por encima de los cuales decide los pagos deben indicar al menos una moneda, y cada una solo una vez
why-charter-decide-stage-must-be-first = regla de votación «{ $name }»: se empieza por una única etapa de decisión; después vienen las revisiones de las cámaras y las esperas
why-charter-escalation-mismatch = { $name }: la salida «escalate» (elevar) y una revisión en modo «escalate» justo después de la ronda van juntas, y las consultas de grupos superiores no admiten ninguna de las dos
why-charter-zero-period = { $name }: el plazo debe ser mayor que 0 segundos
why-charter-period-too-long = { $name }: { $value } supera el máximo de { $limit }
why-charter-early-finish-with-revoting = { $name }: si se puede cambiar el voto, nada se decide antes de tiempo; elige terminar antes (early_finish) o cambiar el voto (revoting), no ambas cosas
why-charter-too-many = como máximo { $limit } { $what }, no { $found }
why-charter-checksum-invalid = el código de confianza «{ $checksum }» no es una suma de control de 32 bytes
why-charter-weight-cap-out-of-range = el tope del peso de un puesto debe estar entre 1 y { $limit }, y es { $cap }
why-charter-no-contribution-denom = si los puestos pesan según su aportación, las reglas deben indicar qué moneda cuenta
why-charter-contribution-denom-length = la moneda de las aportaciones debe ocupar de 1 a { $limit } bytes, no { $bytes }
why-charter-group-account-malformed = la cuenta del grupo «{ $account }» está mal escrita: { $reason }
why-charter-lead-time-above-promise = el plazo de decisión de { $own } supera el de { $promised } prometido a un grupo superior
why-charter-house-has-not-agreed = regla de votación «{ $name }»: { $house } no ha aceptado ser cámara de este grupo
why-charter-house-twice = regla de votación «{ $name }»: { $house } revisa cada decisión una sola vez
why-charter-review-window-too-short = regla de votación «{ $name }»: un plazo de { $window } es menos de lo que necesita la cámara: { $least }
why-charter-response-time-above-promise = { $what } tarda { $own }, más que el plazo de respuesta de { $promised } prometido como cámara
why-charter-veto-cannot-be-reviewed = la regla de votación «{ $name }» decide vetos: ninguna otra cámara los revisa
why-charter-zero-concerns-to-extend = el número de inquietudes que alargan el plazo debe ser mayor que 0
why-charter-too-many-concerns-to-extend = el número de inquietudes que alargan el plazo es como máximo { $limit }, no { $found }
why-charter-too-many-review-blocks = regla de votación «{ $name }»: un plazo espera como máximo { $limit } bloques, no { $blocks }
why-charter-coin-invalid = { $name }: una moneda ocupa de 1 a { $limit } bytes, y un importe es como máximo { $max }
why-charter-unknown-version = no existe la versión { $version } de las reglas
why-charter-sunset-in-past = la fecha de fin, el { $sunset_at }, debe estar en el futuro; ahora es { $now_at }
why-charter-sunset-needs-heir = unas reglas con fecha de fin deben nombrar un heredero, que recibe lo que quede
why-charter-own-heir = un grupo no puede ser su propio heredero
why-charter-heir-malformed = la dirección del heredero «{ $heir }» está mal escrita: { $reason }
why-charter-admission-note-too-long = la nota de admisión puede ocupar como máximo { $limit } bytes, no { $bytes }
why-charter-role-text-length = en un cargo, { $what } puede ocupar como máximo { $limit } bytes, no { $bytes }, y el nombre al menos 1
why-charter-role-places-out-of-range = el cargo «{ $role }» debe tener de 1 a { $limit } plazas, no { $places }
why-charter-role-invalid = el cargo «{ $role }» { $why }
why-charter-unknown-role = la regla de votación «{ $procedure }» nombra el cargo «{ $role }», que no está en las reglas
why-charter-office-may-not-decide = la regla de votación «{ $name }» abarca { $what }, y eso no puede decidirlo un cargo: podría quedar vacante, y entonces nadie podría cubrirlo
why-charter-acclaimed-role-may-not-spend = la regla de votación «{ $name }» abarca { $what }, y su cargo se cubre por aclamación: el silencio nunca mueve dinero
why-charter-zero-deposit = regla de votación «{ $name }»: la fianza debe ser mayor que 0
why-charter-zero-core-limit = el límite de puestos con voto debe ser mayor que 0

## contracts/api/src/charter/mod.rs

why-time-to-sunset = el tiempo hasta la fecha de fin

## contracts/api/src/charter/review.rs

why-veto = un veto
why-ratification = una ratificación

## contracts/api/src/charter/roles.rs

why-because-duplicate-role = aparece dos veces en las reglas
why-roles-name = el nombre del cargo
why-roles-duties = la descripción de las tareas del cargo
why-roles-commitment = la dedicación del cargo
why-because-rotation-needs-term = va por turnos, así que necesita una duración de mandato
why-because-zero-allowance = tiene una asignación vacía
why-because-allowance-with-acclamation = tiene una asignación, así que no se cubre por aclamación: el silencio nunca mueve dinero
why-word-roles = cargos
why-word-everything = todo
why-word-spends = pagos
why-word-name = el nombre
why-word-duties = la descripción de las tareas
why-word-commitment = la dedicación
why-word-decision = decisión
why-word-acclamation = aclamación
why-word-rotation = turnos

## contracts/api/src/document.rs

why-documents-name = el nombre del documento
why-documents-title = el título del documento
why-documents-link = el enlace del documento
why-word-requirement = el requisito
why-word-agreement = el acuerdo

## contracts/api/src/error/cells.rs

why-group-name-length = { $what } debe ocupar de 1 a { $limit } bytes, no { $bytes }
why-document-text-length = { $what } debe ocupar de 1 a { $limit } bytes, no { $bytes }
why-document-hash-length = el sha-256 de un documento tiene 32 bytes, no { $bytes }
why-document-too-many-answers = los acuerdos de trabajo responden como máximo a { $limit } requisitos, no a { $found }
why-document-not-a-cell-state = solo los acuerdos de trabajo responden a requisitos; el documento «{ $kind }», no
why-unknown = no existe el documento «{ $kind }»{ $version }
why-document-unknown = no existe el documento «{ $kind }»
why-document-unknown-version = no existe la versión { $version } del documento «{ $kind }»
why-document-other-owner = el documento «{ $kind }» pertenece a { $owner }, y esta propuesta es entre { $parties }: ponle otro nombre
why-party-wrong-count = una propuesta tiene entre 2 y { $limit } partes, no { $found }
why-party-listed-twice = el puesto { $seat } aparece dos veces entre las partes
why-party-not-eligible = el puesto { $seat } no puede ser parte: solo puede serlo el de un grupo vinculado y con voto
why-party-only-documents = una propuesta entre partes solo adopta documentos suyos: lo que es de todos lo deciden todos
why-party-only-parties-rescind = la propuesta { $proposal } se decidió entre { $parties }: nadie más puede revocarla
why-subgroup-no-core-seat = el subgrupo «{ $name }» no tendría ningún puesto con voto
why-wind-up-group-active = el grupo continúa: votan { $seats } puestos, y { $ending }
why-wind-up-group-still-starting = el grupo continúa: votan { $seats } puestos, y hasta ahora nadie ha podido decidir en él: se puede disolver a partir del { $until_at }
why-wind-up-proposal-pending = la propuesta { $proposal } aún puede ejecutarse: ejecútala primero o espera a que termine
why-wind-up-too-many-denoms = una disolución indica como máximo { $limit } monedas, no { $found }
why-wind-up-nothing-left = no queda nada para el heredero
why-ending-sunset = termina el { $sunset_at }
why-ending-no-sunset = no tiene fecha de fin
why-seats = los puestos { $seats }
why-word-all = todos

## contracts/api/src/error/deciding.rs

why-proposal-unknown = no existe la propuesta { $proposal }
why-proposal-empty-electorate = nadie podría votar: ningún puesto tenía voto al empezar el bloque { $height }
why-proposal-empty-office = nadie podría votar: { $office } no tenía titular al empezar el bloque { $height }
why-proposal-no-deposit = la propuesta { $proposal } no tiene fianza que devolver
why-proposal-deposit-held = la propuesta { $proposal } figura como «{ $status }»: su fianza se devuelve cuando termine
why-proposal-not-open = la propuesta { $proposal } figura como «{ $status }», no está abierta
why-proposal-not-executable = la propuesta { $proposal } figura como «{ $status }»: solo se ejecuta una aprobada
why-proposal-delayed = la propuesta { $proposal } reposa hasta el { $until_at }; ahora es { $now_at }
why-proposal-undecided = la propuesta { $proposal } sigue sin decidir hasta el { $until_at }; ahora es { $now_at }
why-proposal-not-resolving = la propuesta { $proposal } figura como «{ $status }»: una nueva versión solo puede sustituir a una bloqueada, mientras se resuelven las objeciones
why-proposal-too-many-versions = la propuesta { $proposal } va por la versión { $limit }, y una propuesta tiene como máximo { $limit } versiones
why-proposal-version-changes-parties = la nueva versión de la propuesta { $proposal } sería entre otros puestos: abre otra propuesta
why-proposal-version-changes-procedure = la nueva versión se decidiría por la regla de votación «{ $new }», y la propuesta por «{ $old }»: abre otra propuesta
why-proposal-version-adds-cycle = hasta ahora la propuesta { $proposal } no abría un ciclo en { $denom }: abre otra propuesta
why-proposal-already-decided = la propuesta { $proposal } ya está decidida: { $outcome }
why-proposal-never-decided = la propuesta { $proposal } figura como «{ $status }»: no se decidió nada
why-proposal-is-a-mirror = la propuesta { $proposal } es una consulta de un grupo superior: solo se puede elevar su resultado
why-proposal-not-a-mirror = la propuesta { $proposal } no es una consulta de un grupo superior: no hay nada que elevar
why-proposal-text-too-long = { $what } puede ocupar como máximo { $limit } bytes, no { $bytes }
why-proposal-no-title = una propuesta necesita un título
why-proposal-hash-length = un sha-256 tiene 32 bytes, no { $bytes }
why-proposal-too-late-to-ask-groups = la primera mitad del margen de retransmisión terminó el { $until_at }; ahora es { $now_at }: ya no se puede consultar a los grupos
why-proposal-nobody-to-ask = en la propuesta { $proposal } no queda ningún grupo por consultar
why-proposal-too-many-in-call = una llamada indica como máximo { $limit } { $what }, no { $found }
why-proposal-not-absent = el puesto { $seat } no puede contarse como ausente: { $why }
why-ballot-not-in-electorate = el puesto { $seat } no está entre quienes deciden la propuesta { $proposal }
why-ballot-already-voted = el puesto { $seat } ya ha votado en la propuesta { $proposal }, donde no se puede cambiar el voto
why-ballot-reason-too-long = un motivo puede ocupar como máximo { $limit } bytes, no { $bytes }
why-ballot-choice-not-allowed = «{ $choice }» no es una opción aquí; la regla permite: { $known }
why-ballot-block-needs-reason = un bloqueo o una objeción necesita un motivo
why-ballot-no-objection = el puesto { $seat } no tiene ninguna objeción pendiente a la propuesta { $proposal }
why-ballot-choice-not-allowed-while-resolving = mientras se resuelven las objeciones, el puesto { $seat } puede cambiar su bloqueo por un sí o una abstención, no por «{ $choice }»
why-ballot-batch-size = un lote tiene de 1 a { $limit } votos, no { $found }
why-ballot-expired = el voto caducó el { $expires_at }; ahora es { $now_at }
why-ballot-wrong-revision = el voto es la revisión { $revision } del puesto { $seat }, y la siguiente es la { $next }
why-ballot-unsigned = { $what } no lleva firma
why-ballot-wrong-signature-count = el puesto { $seat } necesita { $needed } firmas, y { $what } lleva { $found }
why-ballot-signed-twice = la cartera { $wallet } aparece dos veces en { $what }
why-ballot-wallet-of-other-seat = la cartera { $wallet } no pertenece al puesto que emite { $what }
why-ballot-signature-invalid = cartera { $wallet }: { $why }
why-word-ballot = el voto
why-word-order = la orden
why-word-title = el título
why-word-link = el enlace
why-word-text = el texto
why-word-reason = el motivo
why-word-concern = la inquietud
why-word-role = el cargo
why-word-seats = puestos

## contracts/api/src/error/delegation.rs

why-delegation-not-allowed = las reglas en vigor no permiten delegar el peso de un puesto en otro
why-delegation-delegate-not-eligible = el puesto { $seat } no puede llevar el peso del puesto { $of }: { $why }
why-delegation-unknown-procedure = las reglas en vigor no tienen la regla de votación «{ $name }», y las consultas de un grupo superior se llaman «upstream»
why-delegation-end-out-of-range = una delegación debe terminar después del { $now_at } y como muy tarde el { $latest_at }, no el { $until_at }
why-delegation-no-vote = el puesto { $seat } no tiene voto que delegar
why-delegation-delegate-full = el puesto { $seat } ya lleva el peso de { $limit } puestos, que es el máximo
why-delegation-no-delegate = el puesto { $seat } no tiene delegado

## contracts/api/src/error/founding.rs

why-group-not-founded = el grupo «{ $name }» aún no está fundado
why-group-already-founded = el grupo «{ $name }» ya está fundado; ahora los puestos se admiten por decisión
why-group-unsealed = el grupo no está sellado: su contrato lo administra { $admin }, y debe hacerlo el propio grupo o nadie
why-group-ended = el grupo «{ $name }» terminó el { $sunset_at }; ahora es { $now_at }
why-group-waiting-for-voters = se han unido { $joined } de { $voters } miembros fundadores: el grupo espera a que se una más de la mitad
why-group-too-many-founding-seats = un mensaje de fundación tiene como máximo { $limit } puestos, no { $found }
why-group-convert-with-folkmoot-upgrade = los registros del grupo son de la versión 2 (publicación 26a1be1), y antes hay que convertirlos con folkmoot-upgrade
why-group-unknown-record-version = hay un registro de una versión que este código no conoce: { $record }
why-group-unexpected-reply = nada espera esta respuesta
why-group-cannot-migrate = no se puede migrar de { $stored } a { $code }

## contracts/api/src/error/houses.rs

why-review-response-time-out-of-range = el plazo de respuesta debe estar entre 1 s y { $limit }, y es de { $response_time }
why-review-house-still-active = una cámara deja ir a un grupo por decisión propia, o cuando nadie en ella tiene voto: lo tienen { $seats } puestos
why-review-required-review-missing = { $house } vela por las reglas y el código, y no ha revisado la propuesta { $proposal } como se exige ahora: ábrela de nuevo
why-review-house-not-reached = { $house } no respondió sobre la propuesta { $proposal }; si pregunta un contrato, eso no cuenta: remítela desde una cuenta
why-review-not-referred = la propuesta { $proposal } figura como «{ $status }»: no espera a ninguna cámara
why-review-in-progress = una cámara revisa la propuesta { $proposal } hasta el { $until_at }; ahora es { $now_at }
why-review-window-over = la propuesta { $proposal } de { $group } ya no se puede detener: el plazo ha terminado
why-review-no-notice = no hay aviso de la propuesta { $proposal } de { $group }
why-review-needs-ratification = la propuesta { $proposal } de { $group } necesita el sí de este grupo: no hay nada que vetar
why-review-veto-already-open = el veto { $veto } sobre la propuesta { $proposal } está abierto: solo puede haber uno a la vez
why-review-repeats-veto = esto repite la propuesta { $proposal }, que fue vetada, así que solo sigue adelante si el grupo de supervisión vota Sí
why-review-not-a-veto = la propuesta { $proposal } no es un veto
why-review-veto-not-failed = la propuesta de veto { $proposal } figura como «{ $status }»: no hay que comunicar que haya fracasado
why-review-veto-cannot-be-withdrawn = la propuesta { $proposal } es un veto, que no se puede retirar ni cambiar
why-review-concern-length = una inquietud o su respuesta debe ocupar de 1 a { $limit } bytes, no { $bytes }
why-review-concern-already-raised = el puesto { $seat } ya ha planteado una inquietud sobre la propuesta { $proposal }
why-review-too-many-concerns = sobre una propuesta se plantean como máximo { $limit } inquietudes
why-review-no-concern = el puesto { $seat } no tiene ninguna inquietud sobre la propuesta { $proposal }

## contracts/api/src/error/mod.rs

why-permission-not-a-member = { $sender } no tiene puesto en este grupo
why-permission-not-core = el puesto { $seat } tiene la condición de { $standing }, y esto solo pueden hacerlo los que tienen voto
why-word-contributor = colaborador
why-word-observer = observador
why-word-core = miembro con voto
why-permission-group-has-not-joined = el grupo del puesto { $seat } aún no se ha unido
why-permission-needs-signatures = el puesto { $seat } necesita { $needed } firmas, y una transacción lleva 1: envía órdenes y votos firmados
why-permission-not-for-group-seat = el puesto { $seat } es de un grupo: vota elevando el resultado de su consulta, y se va por decisión de ese grupo
why-permission-not-representative = el puesto { $seat } no es representante
why-permission-not-founder = esto solo puede hacerlo quien funda el grupo, { $founder }, no { $sender }
why-permission-only-the-group-itself = esto solo puede hacerlo el propio grupo al ejecutar una decisión, no { $sender }
why-permission-not-proposer = esto solo puede hacerlo quien hizo la propuesta, el puesto { $proposer }, no el puesto { $seat }
why-permission-not-outside-proposer = esto solo puede hacerlo quien hizo la propuesta, no { $sender }
why-permission-may-not-propose = el puesto { $seat } no puede proponer por la regla de votación «{ $procedure }»: está reservado a { $only }
why-permission-wrong-deposit = para proponer hace falta una fianza de exactamente { $deposit }; lo enviado: { $sent }
why-word-nothing = nada
why-permission-not-in-role = el puesto { $seat } no tiene el cargo «{ $role }»
why-permission-coins-unexpected = este mensaje no admite dinero, y se enviaron { $coins }: haz una donación o una aportación
why-permission-coins-missing = { $message } necesita dinero, y no se envió nada
why-seat-unknown = no existe el puesto { $seat }
why-seat-gone = el puesto { $seat } se dejó o se suprimió
why-seat-holder-already-member = { $holder } ya ocupa el puesto { $seat }
why-seat-group-account-cannot-hold = { $account } es una cuenta del grupo, y no puede ocupar un puesto
why-seat-not-a-group = el puesto { $seat } no es de un grupo
why-seat-weight-out-of-range = el peso de un puesto debe estar entre 1 y { $limit }, y es { $weight }
why-seat-total-weight-overflow = los pesos de todos los puestos suman más de { $max }
why-seat-too-many = un grupo tiene como máximo { $limit } { $what }
why-word-houses = cámaras
why-word-founding-officers = cargos iniciales
why-word-founding-voters = el número de miembros fundadores con voto
why-proposers-representatives = representantes
why-seat-too-many-to-weigh = no se puede cambiar cómo pesan los puestos: habría que recalcular { $seats }, y en una decisión caben como máximo { $limit }
why-seat-change-not-allowed = puesto { $seat }: { $why }
why-seat-wallet-of-other-seat = { $wallet } no es una cartera del puesto { $seat }
why-seat-wallet-not-offered = el puesto { $seat } no ha invitado a { $wallet }: antes debe añadirla una de sus carteras
why-seat-too-few-wallets-left = el puesto { $seat } necesita { $needed } carteras, y se quedaría con { $left }: añade una primero
why-link-not-a-contract = { $address } no es un contrato de esta cadena
why-link-code-not-trusted = { $address } usa el código { $checksum }, en el que las reglas no confían
why-link-unsealed = el contrato { $address } no está sellado: lo administra { $admin }, y debe hacerlo el propio contrato o nadie
why-link-own-member = un grupo no puede formar parte de sí mismo
why-link-own-house = un grupo no puede ser su propia cámara
why-link-already-exists = ya hay un vínculo con { $group }
why-link-unknown = no hay ningún vínculo con { $group }
why-link-proposal-needs-decision = este grupo decidió abrir la propuesta { $proposal } en { $group }: solo la retira una decisión, no un representante
why-link-only-offered = el vínculo con { $group } solo está ofrecido: la otra parte aún no lo ha decidido
why-link-nothing-to-end = no hay nada que desvincular: { $group } ya sabe de todos los vínculos terminados y, mientras este grupo exista, los vínculos terminan por decisión
why-link-roll-up-pending = la consulta { $mirror } tiene un voto para ese grupo: elévalo primero
why-link-periods-differ = { $group } fijó { $what } en { $theirs }, y este grupo en { $ours }
why-link-lead-time-too-short = un plazo de decisión de { $lead_time } es menos de lo que necesita este grupo: { $needed }
why-link-lead-time-out-of-range = el plazo de decisión debe estar entre 1 s y { $limit }, y es de { $lead_time }
why-link-proposal-outside-link = la propuesta conjunta se abrió en el bloque { $origin }, pero el vínculo solo abarca los posteriores al { $since } y hasta el { $now }
why-link-too-deep = una propuesta conjunta baja como máximo { $limit } niveles, y este es el nivel { $depth }
why-link-mirror-would-end-late = la consulta terminaría el { $mirror_at }, y la propuesta conjunta termina el { $joint_at }
why-link-answer-invalid = { $group } no respondió como lo hace un grupo

## contracts/api/src/error/orders.rs

why-order-batch-size = un lote tiene de 1 a { $limit } órdenes, no { $found }
why-order-message-not-allowed = una orden no puede llevar este mensaje: los votos van por cast_ballots, las aportaciones por stake_for, y lo que cualquiera puede enviar no necesita orden
why-order-expired = la orden caducó el { $expires_at }; ahora es { $now_at }
why-order-expiry-too-late = una orden debe caducar como muy tarde el { $latest_at }, no el { $expires_at }
why-order-signed-by-other-seat = la orden es para el puesto { $seat }, pero quienes la firman actúan por el puesto { $signers }
why-order-already-executed = la orden { $number } del puesto { $seat } ya se entregó
why-order-content-hash-missing = la orden no indica la huella del contenido de la propuesta { $proposal }
why-order-other-version = la orden es para otra versión de la propuesta { $proposal }, que ahora va por la versión { $version }
why-order-content-hash-unexpected = la orden indica una huella de contenido, pero no se refiere a una propuesta abierta de este grupo
why-order-cancelled = la orden { $number } del puesto { $seat } se anuló: firma una nueva
why-order-too-many-queries = un lote tiene como máximo { $limit } consultas, no { $found }
why-order-nested-batch = un lote de consultas no puede contener otro lote

## contracts/api/src/error/recovery.rs

why-recovery-wrong-guardian-count = un plan de recuperación no tiene personas de confianza o tiene de 2 a { $limit }, no { $found }
why-recovery-guardian-not-eligible = el puesto { $seat } no puede ser persona de confianza: deben ser otros miembros, sin repetirse
why-recovery-no-plan-change = no hay ningún cambio anunciado en el plan de recuperación del puesto { $seat }
why-recovery-not-guardian = el puesto { $by } no es persona de confianza del puesto { $seat }
why-recovery-wrong-code = { $key } no es el código de recuperación del puesto { $seat }
why-recovery-not-announced = no hay ninguna recuperación anunciada del puesto { $seat }
why-recovery-not-new-wallet = { $key } no es la nueva cartera del puesto { $seat }
why-recovery-too-early = el plazo de la recuperación termina el { $from_at }; ahora es { $now_at }
why-recovery-contested = la recuperación del puesto { $seat } está impugnada: debe resolverla una decisión
why-recovery-already-upheld = una decisión ha confirmado la recuperación del puesto { $seat }
why-recovery-not-contested = la recuperación del puesto { $seat } no se impugnó antes de abrirse esta propuesta
why-recovery-not-endorsed = las personas de confianza o el código de recuperación del puesto { $seat } deben indicar antes { $wallet }
why-recovery-code-suspended = el código de recuperación del puesto { $seat } está suspendido y no puede iniciar una recuperación
why-recovery-already-only-wallet = esa llave de acceso o cartera ya es la única del puesto { $seat }
why-recovery-newer-than-proposal = hay una recuperación del puesto { $seat } posterior a esta propuesta
why-recovery-not-delegate = el puesto { $seat } no es el de una persona delegada con voto en una federación
why-recovery-may-not-hand-over = solo su persona delegada o dos cargos electos pueden traspasar el puesto { $seat }, con carteras que no se estén retirando
why-recovery-handover-must-wait = el traspaso debe esperar a que termine la recuperación o el traspaso del puesto { $seat }
why-recovery-holder-changed = el puesto { $seat } cambió de titular después de abrirse esta propuesta
why-recovery-seat-frozen = el puesto { $seat } se está recuperando: su dinero y sus carteras están congelados
why-recovery-wallet-being-removed = { $key } se va a quitar de su puesto y no puede iniciar un cambio
why-recovery-stake-will-be-paid-out = el puesto { $seat } tiene { $coins }, que se pagarán a { $address }: si la persona solo ha perdido una clave, es mejor recuperar el puesto
why-recovery-stake-will-be-locked = el puesto { $seat } tiene { $coins } y no tiene dirección de cobro, así que ese dinero quedará bloqueado: si la persona solo ha perdido una clave, es mejor recuperar el puesto

## contracts/api/src/error/roles.rs

why-role-unknown = las reglas en vigor no tienen el cargo «{ $role }»
why-role-full = el cargo «{ $role }» no tiene plazas libres (ocupadas: { $places } de { $places })
why-role-other-filling = el cargo «{ $role }» se cubre por { $filling }, no por { $wanted }
why-role-too-many-apprentices = el cargo «{ $role }» tiene como máximo { $limit } aprendices
why-role-not-held = el puesto { $seat } no ocupa { $office } ni tiene candidatura para ello
why-role-group-cannot-hold = el puesto { $seat } es de un grupo, y solo una persona puede tener un cargo
why-role-already-nominated = el puesto { $seat } ya fue propuesto para el cargo «{ $role }»; puede volver a serlo a partir del { $from_at }; ahora es { $now_at }
why-role-too-many-nominations = el cargo «{ $role }» tiene como máximo { $limit } candidaturas a la vez
why-role-not-nominated = el puesto { $seat } no tiene candidatura al cargo «{ $role }»
why-role-objections-closed = se podía objetar hasta el { $until_at }; ahora es { $now_at }
why-role-objections-still-open = se puede objetar hasta el { $until_at }; ahora es { $now_at }
why-role-nomination-objected = el puesto { $by } objetó la candidatura del puesto { $seat } al cargo «{ $role }»
why-role-reason-length = un motivo debe ocupar de 1 a { $limit } bytes, no { $bytes }
why-role-nobody-in-turn = ningún puesto con voto está libre para tomar el turno en el cargo «{ $role }»
why-role-no-allowance = el cargo «{ $role }» no tiene asignación
why-role-allowance-exceeded = el cargo «{ $role }» puede gastar { $left } hasta el { $until_at }, no { $amount }
why-special-rule-invalid = la regla «{ $name }» { $why }
why-because-duplicate-rule = aparece dos veces
why-because-topic-needs-office = tiene un asunto que solo puede decidir una junta o un cargo
why-because-duplicate-topic = repite un asunto
why-because-role-not-filled-by-decision = necesita un cargo que se cubra por decisión
why-because-quorum-below-half = necesita un cuórum de al menos la mitad
why-because-quorum-below-two-places = necesita un cuórum de al menos dos plazas
why-because-role-too-powerful = no puede cubrir un cargo que decide, admite miembros o recupera cuentas
why-because-only-members-elect-and-recall = no puede quitar a los miembros las elecciones ni las destituciones
why-because-payment-limit-out-of-range = necesita un límite por pago mayor que 0 y que no supere su total
why-special-word-rules = reglas especiales
why-special-word-topics = asuntos
why-special-word-cap = el número de miembros del cuórum
why-special-word-people = el número de personas al año
why-special-word-address = la longitud de una dirección
why-special-rule-office-needs-recall-rule = una junta o un cargo que decide necesita una regla de destitución con un máximo del 75 % de los votos emitidos, un cuórum de dos tercios como máximo y un plazo de hasta 60 días
why-special-rule-needs-equal-votes = un límite o un cuórum que cuenta personas necesita votos iguales
why-special-rule-holdover-not-allowed = el cargo «{ $role }» rota, o tiene una asignación o poderes sin límite, así que debe terminar con su mandato
why-special-rule-unknown = el grupo no tiene la regla «{ $name }»
why-special-rule-not-covered = la regla «{ $name }» no abarca esta propuesta
why-special-rule-version-changes-rules = a la nueva versión se le aplican otras reglas, así que debe ser una propuesta nueva
why-special-rule-office-cannot-use-meeting = la decisión de una junta o un cargo no puede esperar a una reunión de los miembros
why-special-rule-office-too-empty = los miembros han cubierto { $chosen } de las { $places } plazas del cargo, y hace falta más de la mitad
why-special-rule-payment-limit-exceeded = la junta o el cargo puede pagar ahora { $limit } como máximo, no { $amount }
why-special-rule-people-limit-exceeded = del número anual de personas de la junta o el cargo quedan { $left }, no { $found }
why-special-rule-seat-protected = solo los miembros pueden decidir esto, porque el miembro { $seat } { $why }
why-because-recalled = fue destituido
why-because-officer-or-teller = tiene un cargo o se encarga del escrutinio
why-because-won-appeal = ganó una apelación en el último año
why-because-already-in-office = ya ocupa el cargo
why-special-rule-first-group-needs-members = solo los miembros pueden admitir al primer grupo miembro
why-special-rule-already-proposed = la propuesta { $proposal } ya trata de esto
why-special-rule-outdated = los miembros han cambiado el cargo o las reglas desde que se propuso esto
why-special-rule-overturned = los miembros han revocado esta decisión
why-special-rule-upstream-cannot-use-meeting = una propuesta a un grupo superior no puede indicar una reunión
why-special-rule-group-cannot-vote-by-proposing = un grupo miembro no puede votar al proponer, porque su voto lo deciden sus miembros
why-special-rule-prevents-secrecy = elegir el consentimiento quitaría el derecho a una votación secreta
why-special-rule-admission-overturned = los miembros revocaron esta admisión en el último año
why-special-rule-appeal-cannot-be-withdrawn = una apelación no se puede retirar
why-role-core-limit-exceeded = las reglas limitan a { $limit } los puestos con voto, y este sería el número { $count }

## contracts/api/src/error/treasury.rs

why-treasury-insufficient-funds = { $fund } tiene { $there } { $denom }, y se piden { $asked }
why-treasury-amount-too-large = { $amount } { $denom } es más de lo que cabe en las cuentas, que es { $max }
why-treasury-too-many-denoms = un puesto hace aportaciones en { $limit } monedas como máximo
why-treasury-cycle-still-running = el ciclo { $cycle } en { $denom } dura hasta el { $ends_at }: solo puede haber uno a la vez
why-treasury-cycle-ended = el ciclo { $cycle } en { $denom } terminó el { $ends_at }
why-treasury-unknown-cycle = no existe el ciclo { $cycle } en { $denom }
why-treasury-cycle-end-out-of-range = un ciclo debe terminar después del { $now_at } y como muy tarde el { $latest_at }, no el { $ends_at }
why-treasury-no-pledges = nadie ha comprometido { $denom } para el próximo ciclo
why-treasury-nothing-to-settle = el puesto { $seat } no tiene parte en ningún ciclo terminado en { $denom }
why-treasury-no-claim = { $claimant } no tiene nada que cobrar en { $denom }
why-treasury-no-pay-out-address = el puesto { $seat } no tiene una cartera de Cosmos en la que cobrar: lo que se le debe espera hasta que indique una dirección de cobro
why-treasury-pays-itself = un grupo no puede pagarse a sí mismo
why-treasury-no-pay-out-change = el puesto { $seat } no ha anunciado una nueva dirección de cobro
why-treasury-money-reserved = { $reserved } { $denom } corresponden a aportaciones, bolsas, cobros pendientes y fianzas, y solo quedarían { $balance }: no se paga nada
why-treasury-totals-inconsistent = las cuentas en { $denom } no cuadran

## contracts/api/src/msg/treasury.rs

why-seat = el puesto { $seat }

## contracts/api/src/wallet.rs

why-because-not-a-passkey = una llave de acceso es un punto comprimido de P-256: 66 dígitos hexadecimales que empiezan por 02 o 03
why-wallet-malformed = la cartera «{ $wallet }» está mal escrita: { $reason }
why-wallet-ethereum-malformed = la cartera «{ $wallet }» está mal escrita: { $reason }
why-wallet-passkey-malformed = la cartera «{ $wallet }» está mal escrita: { $reason }
why-wallet-not-an-account = la cartera «{ $wallet }» tiene { $bytes } bytes, y una cuenta tiene 20: un contrato no puede ser una cartera
why-wallet-wrong-count = el puesto de una persona tiene de 1 a { $limit } carteras, no { $found }
why-wallet-listed-twice = la cartera «{ $wallet }» aparece dos veces en un mismo puesto
why-wallet-wrong-signature-count = no se pueden pedir { $needed } firmas a { $wallets } carteras

## contracts/rules/src/absence.rs

why-absence-still-a-seat = sigue siendo un puesto
why-absence-already-counted = su voto está contado
why-absence-not-asked = no se le consultó
why-absence-no-vote = no tenía voto

## contracts/rules/src/address.rs

why-ethereum-address-malformed = una dirección de Ethereum es 0x y 40 dígitos hexadecimales
why-ethereum-address-wrong-checksum = sus mayúsculas y minúsculas no cuadran con su suma de control (EIP-55): se escribiría { $checked }
why-ethereum-address-zero = nadie tiene la clave de la dirección cero

## contracts/rules/src/ballot.rs

why-public-key = la clave pública de { $length } bytes no es una sin comprimir, de 65 bytes y que empiece por 0x04

## contracts/rules/src/canonical.rs

why-json-integer-too-large = el entero { $integer } supera 2^53; escríbelo como texto decimal
why-json-duplicate-key = la clave «{ $key }» aparece dos veces en el objeto
why-json-not-canonical = el valor no tiene un JSON canónico: { $reason }

## contracts/rules/src/decimal.rs

why-not-plain-decimal-number = { $text } no es un número decimal simple
why-not-number-below-2-128 = { $text } no es un número menor que 2^128

## contracts/rules/src/lead_time.rs

why-joint-period-no-relay-buffer = el margen de retransmisión es de 0 s, y debe ser mayor que 0
why-joint-period-too-short = el plazo conjunto de { $period } es menor que el interno de { $max_lead_time } más el margen de retransmisión de { $buffer }

## contracts/rules/src/numbers.rs

why-number-error = «{ $text }» no es un número de { $what }: debe ser un entero no mayor que { $most }
why-word-seat = puesto
why-word-proposal = propuesta

## contracts/rules/src/ratio.rs

why-ratio-zero = la proporción { $numerator }/{ $denominator } es cero, y debe ser mayor que 0
why-above-one = la proporción { $numerator }/{ $denominator } es mayor que 1
why-zero-denominator = la proporción { $numerator }/0 no tiene sentido
why-denominator-too-large = el denominador { $denominator } de la proporción supera el límite de { $max_denominator }

## contracts/rules/src/rule.rs

why-rule-threshold-above-all = un umbral estricto debe ser menor que 1, y este es { $threshold }: no pueden decir que sí más que todos
why-rule-needs-resolving-round = una regla que aprueba pese a { $blocks } bloqueos necesita antes una ronda para resolverlos
why-rule-resolving-needs-consent = solo una regla de consentimiento tiene una ronda para resolver objeciones
why-rule-fallback-by-consent = la votación que sigue a un bloqueo se decide por umbral, no por consentimiento
why-preset-error = el modelo { $preset } no es ninguno de estos: majority, equal_partners, supermajority, two_thirds, double_majority, three_quarters, consensus, consensus_minus_one, sociocratic_circles

## contracts/rules/src/shares.rs

why-shares-zero-total = el total de las partes es cero
why-shares-total-too-large = el total de las partes es { $of }, y el límite es { $max_of }
why-shares-wrong-sum = las partes no suman su total de { $of }

## contracts/rules/src/tally.rs

why-tally-overflow = en el recuento de «{ $part }» no caben { $amount } más
why-tally-not-counted = no se pueden restar { $amount } de los { $counted } contados como «{ $part }»

## contracts/rules/src/text.rs

why-text-invalid = { $what } { $fault }
why-text-blank = no tiene ningún carácter visible
why-text-outer-space = empieza o termina con un espacio
why-text-invisible-character = tiene en la posición { $place } el carácter U+{ $sign }, que es invisible, no se puede imprimir, invierte el texto que lo rodea o se superpone a él
why-has-no-visible-character = { $what } no tiene ningún carácter visible
why-begins-or-ends-with-space = { $what } empieza o termina con un espacio
why-has-u-as-character-which = { $what } tiene en la posición { $place } el carácter U+{ $sign }, que es invisible, no se puede imprimir, invierte el texto que lo rodea o se superpone a él

## contracts/rules/src/upstream.rs

why-upstream-mirror-undecided = la consulta está sin decidir: aún no hay nada que elevar

## contracts/rules/src/vocabulary.rs

why-choice-error = la opción { $choice } no es ninguna de estas: yes, no, abstain, stand_aside, block
why-yes-no-abstain = sí, no, abstención
why-yes-abstain-stand-aside-block = sí, abstención, me aparto, bloqueo
why-yes-block = sí, bloqueo
why-word-yes = sí
why-word-no = no
why-word-abstain = abstención
why-word-stand-aside = me aparto
why-word-block = bloqueo
why-word-not-cast = no emitido

## contracts/rules/src/status.rs

why-word-open = abierta
why-word-undecided = sin decidir
why-word-resolving = resolviendo objeciones
why-word-delayed = aprobada, en espera
why-word-referred = ante una cámara
why-word-passed = aprobada
why-word-executed = ejecutada
why-word-execution-failed = no se pudo ejecutar
why-word-expired = vencida
why-word-rejected = rechazada
why-word-no-quorum = sin cuórum
why-word-blocked = bloqueada
why-word-vetoed = vetada
why-word-lapsed = caducada
why-word-withdrawn = retirada
why-word-superseded = sustituida
why-word-rescinded = revocada

## contracts/rules/src/wallet_formats/proof.rs

why-signature-ethereum-length = la firma de una cartera de Ethereum tiene 65 bytes, no { $bytes }, o 66 con 0x19 delante si firmó el texto; la de una cuenta inteligente (ERC-1271, ERC-6492) no se puede comprobar aquí: firma con una clave
why-signature-cosmos-length = la firma de una cartera de Cosmos tiene 97 bytes (la clave comprimida, r y s), no { $bytes }
why-signature-passkey-malformed = la firma de una llave de acceso consta de r y s, los datos del autenticador y los del cliente, con { $limit } bytes como máximo; esta tiene { $bytes } y otra forma
why-signature-high-s = la firma está en su forma de S alta, que no se acepta
why-signature-does-not-match = la firma no coincide: ¿se hizo con esta cartera, y para esta cadena, este grupo, este contenido y este acto?
why-signature-user-not-verified = la llave de acceso no verificó a quien la usa: pide userVerification «required»
why-signature-foreign-frame = la llave de acceso se usó en una página incrustada en otra

## contracts/group/src/lifecycle/create_subgroup.rs

why-groups-name = el nombre del grupo
why-seats-name = el nombre del puesto

## contracts/group/src/state/charter/agreed.rs

why-charter-version = la versión de las reglas

## contracts/group/src/contract.rs

why-group-below = el grupo inferior
why-house = la cámara

## contracts/group/src/links/member_groups.rs

why-groups-above = grupos superiores
why-lead-time-plain = el plazo de decisión

## contracts/group/src/state/links/trust.rs

why-because-this-group = que es este grupo
why-because-linked-group = que está vinculado con este grupo
why-because-message-reserved-for-groups = con un mensaje que solo envía el propio código de un grupo

## contracts/group/src/state/proposals/content.rs

why-list-of-actions = la lista de acciones

## contracts/group/src/state/proposals/content_hash.rs

why-content-hash-has-32-bytes = una huella de contenido tiene 32 bytes

## contracts/group/src/state/proposals/status.rs

why-past-its-deadline = fuera de plazo
why-word-ended = terminada
why-word-decided = decidida

## contracts/group/src/actions/preflight.rs

why-fund-cycle-pool = la bolsa del ciclo { $number }
why-fund-common-without-refunds = el dinero del grupo, sin contar devoluciones ni traspasos,
why-fund-common = el dinero del grupo
why-because-code-already-in-use = ya es el de este grupo
why-because-group-has-no-admin = no puede ser el de este grupo, que nadie puede cambiar
why-because-code-not-on-chain = no está en esta cadena

## contracts/group/src/actions/preflight/seats.rs

why-because-only-delegates-offer-seats = solo un delegado con voto en una federación puede ofrecer su puesto, y solo a un grupo
why-because-group-seat-cannot-change-holder = un grupo entra y sale por su vínculo: suprime el puesto y admite otro

## contracts/group/src/proposals/proposer.rs

why-proposers-standing = puestos con la condición de { $standing } o superior
why-proposers-role = titulares del cargo «{ $name }»
why-office-role = el cargo «{ $name }»
why-office-representatives = el cargo de representante

## contracts/group/src/links/overseers.rs

why-reviewed-groups = grupos de los que es cámara
why-response-time-plain = el plazo de respuesta

## contracts/group/src/optimistic_approval/incoming_requests.rs

why-review-recently-vetoed = ya se vetó lo mismo: no antes del { $until_at }
why-review-too-many-notices = hay { $max_open_notices } avisos abiertos
why-review-window-too-short = el plazo es menor que { $response_time }

## contracts/group/src/seats/delegating.rs

why-because-delegate-is-a-group = el voto de un grupo es su propia decisión
why-because-same-seat = es el mismo

## contracts/group/src/state/seats/active.rs

why-decision-about-seat-that-none = una decisión se refiere a un puesto que ya no existe

## contracts/group/src/seats/membership.rs

why-group-seats = puestos de grupos

## contracts/group/src/state/seats/seat.rs

why-because-seat-has-no-wallets = solo el puesto de una persona tiene carteras y dirección de cobro

## contracts/group/src/seats/wallets.rs

why-because-removal-not-announced = no se ha anunciado su retirada
why-because-no-pay-out-address = tiene aportaciones o cobros pendientes y no tiene dónde cobrar: indica primero una dirección de cobro

## contracts/group/src/state/treasury/stakes.rs

why-fund-free-stake = la aportación libre del puesto { $seat }

## The refusals of a site's own chain

why-group-suspended = quien administra el sitio ha suspendido este grupo
why-site-charges-no-fees = este sitio no cobra comisiones, pero tu cartera ha añadido { $fee }: no se ha pagado nada; pon la comisión a 0 en la cartera y vuelve a firmar
why-site-paused = puede que el reloj del sitio esté mal, así que el sitio está en pausa hasta que quien lo administra lo corrija o lo confirme
why-vote-cut-short = la propuesta { $number } no se puede llevar a cabo, porque el sitio estuvo fuera de servicio o el grupo suspendido durante su votación; proponla de nuevo
why-review-cut-short = la propuesta { $number } no se puede llevar a cabo, porque el sitio estuvo fuera de servicio o el grupo suspendido durante su revisión; proponla de nuevo
why-decisions-wait-cut-short = la propuesta { $number } no se puede llevar a cabo, porque el sitio estuvo fuera de servicio o el grupo suspendido durante su plazo de espera; vuelve a intentarlo cuando los miembros hayan recuperado el tiempo perdido
why-members-wait-cut-short = este paso para el miembro { $seat } aún no puede surtir efecto, porque el sitio estuvo fuera de servicio o el grupo suspendido durante su plazo de espera; vuelve a intentarlo cuando los miembros hayan recuperado el tiempo perdido
why-site-catching-up = el sitio se está poniendo al día tras haber estado fuera de servicio; vuelve a intentarlo en un momento

## The refusals that receipts store

why-seat-replaced-by-later-ballot = el puesto lo sustituyó por un voto posterior antes de que se entregara; recibo { $receipt }
why-account-has-no-fee-grant = la cuenta { $address } no tiene autorización de { $granter } para cargarle las comisiones
why-account-which-pays-for-group = la cuenta { $address }, que paga por el grupo { $group }, tiene { $balance } y necesita { $needed }
why-ballot-kept-for-proposal-cant = no se puede leer un voto guardado para la propuesta { $proposal }
why-no-account = ninguna cuenta firma por el grupo { $group }: configura una para él, o una que haga las entregas
why-duty-answer = no se puede leer la respuesta del contrato en la transacción { $hash }: { $reason }
why-were-spent-for-group-today = hoy se han gastado { $spent } para el grupo { $group }, y { $fee } más superan su presupuesto de { $budget } al día, del que un { $kept } % se reserva para lo más urgente
why-order-expired-at-this-relayer = la orden caducó el { $expires_at } y a este retransmisor no le consta su entrega; ahora es { $now_at }. Puede que la haya entregado alguien más: mira el grupo antes de volver a firmarla
why-order-kept-for-group-cant = no se puede leer una orden guardada para el grupo { $group }: { $error }
why-group-refuses-all-orders = el grupo { $group } rechaza todas las órdenes
why-ballot-expired-at-before-could = el voto caducó el { $expires_at }, antes de poder entregarse; ahora es { $now_at }
why-proposal-takes-no-ballots-any = la propuesta ya no admite votos: figura como «{ $status }»; el voto no se pudo entregar antes
why-simulated = la cadena lo rechazaría: { $reason }
why-foreseen = se pagaría en vano: { $reason }
why-refused = la cadena rechazó la transacción { $hash }: { $refusal }
why-failed = la transacción { $hash } falló en el bloque { $height }: { $refusal }
why-too-much-gas = necesita { $gas } de gas, más que max_gas, que es { $max }
why-unfunded = la cuenta { $address } no puede pagar: { $reason }; envíale algo de { $denom }
why-timed-out = la transacción { $hash } no entró en ningún bloque hasta el { $timeout_height }
why-contended = alguien más usó la cuenta { $address } { $attempts } veces seguidas
why-writer-unknown = la transacción { $hash } aún puede entrar en un bloque hasta el { $timeout_height }: la cadena no avanzó durante { $seconds } s
why-unannounced = la transacción no se envió: { $reason }
why-stopped = el proceso que envía las transacciones de la cuenta se ha detenido
why-too-dear = una unidad de gas cuesta { $price }, y max_gas_price es { $most }: hay que subirlo o esperar

## Invitations

why-invitation-wrong-count = un lote tiene de 1 a { $limit } invitaciones, no { $found }
why-invitation-hash-length = el hash de una lista o una raíz tiene 32 bytes, no { $found }
why-invitation-founding-batch-invalid = un grupo invita a sus miembros fundadores una sola vez, y los espera como mucho hasta el { $latest_at }
why-invitation-officer-not-appointed = quien se encarga de las altas solo puede invitar si el cargo se cubre por decisión
why-invitation-unknown-batch = no existe el lote de invitaciones { $batch }
why-invitation-not-inviter = solo el miembro { $inviter } puede enviar las invitaciones del lote { $batch }
why-invitation-expired = la invitación caducó el { $until_at }
why-invitation-not-issued = la invitación se sustituyó, se revocó o nunca se envió
why-invitation-signature-invalid = la clave de la invitación no firmó esta solicitud
why-invitation-already-used = el miembro { $seat } ya ha usado la invitación
why-invitation-set-up-invalid = un grupo se configura una sola vez, y su único documento fundacional es su propósito
why-invitation-unlimited-role = el cargo «{ $role }» tiene poderes sin límite, así que solo los miembros pueden cubrirlo
why-invitation-officer-invalid = el cargo «{ $role }» está reservado dos veces para la misma persona, o para alguien sin invitación
why-invitation-first-term-out-of-range = el primer mandato del cargo «{ $role }» debe terminar en el futuro, y no puede durar más que un mandato completo
why-invitation-role-reserved = el cargo «{ $role }» está reservado para la persona designada al fundar el grupo
why-invitation-nothing-to-confirm = ninguno de estos cargos está pendiente de tu confirmación
why-invitation-waiting-for-founders = se han unido { $claimed } de { $count } miembros fundadores: el grupo espera a la mayoría hasta el { $until_at }

## The books

why-books-not-a-books-denom = las cuentas se llevan en una denominación como books~EUR, no en { $denom }
why-books-not-coins = { $denom } solo existe en las cuentas de este grupo, y solo se puede gastar del dinero del grupo
why-books-entry-repeated-or-too-many = este apunte ya está pendiente de confirmación, o lo están otros { $limit }
why-books-entry-not-pending = ese apunte no está pendiente de confirmación
why-books-stake-already-waiting = este miembro ya tiene una aportación pendiente
why-books-stake-pledge-invalid = solo quien hace una aportación puede comprometerla, y como máximo por su importe
why-books-not-own-stake = solo puede descartar una aportación quien la hizo o quien la anotó
why-books-stake-needs-decision = esta aportación solo cuenta si lo deciden los miembros
why-books-stake-not-due = esta aportación debe confirmarse y pasar después una semana sin que nadie la impugne
why-books-committee-has-no-income = el dinero de un comité solo procede del grupo que lo creó
why-books-budget-payee-invalid = un presupuesto solo puede ir a un subgrupo sin cuentas propias, y volver de él
why-books-stake-too-large = una aportación puede ser como máximo de { $limit }, no de { $amount }
why-books-money-promised = hay pagos aprobados que necesitan este dinero, así que se pueden retirar como máximo { $there } { $denom }
why-books-no-payment = ese pago no figura en las cuentas, o ya se ha anulado
why-books-cancel-needs-members = solo una decisión de los miembros puede anular un pago
why-books-cannot-confirm-own-entry = el apunte debe confirmarlo otro miembro

## Joint books

why-venture-no-books = el grupo conjunto no lleva libros
why-venture-has-books = el grupo ya lleva libros
why-venture-still-forming = el proyecto conjunto no empieza hasta que todos los socios la aprueben
why-venture-not-forming = el proyecto conjunto ya ha empezado o terminado
why-venture-ended = el proyecto conjunto ha terminado, o ha pasado el plazo para aprobarla
why-venture-may-still-agree = ningún socio se ha negado, y pueden aprobarla hasta el { $until_at }
why-venture-not-a-partner = { $group } no es socio de este grupo conjunto
why-venture-other-currency = los libros conjuntos se llevan en { $denom }, no en { $found }
why-venture-more-than-requested = el grupo conjunto ha pedido { $left }, que es menos que { $amount }
why-venture-too-many-shares-waiting = este socio ya tiene { $limit } participaciones por confirmar, que es el límite
why-venture-two-shares = una propuesta solo puede pagar una participación a cada grupo conjunto
why-venture-account-holder-left = el titular de la cuenta se ha ido, así que los apuntes y pagos nuevos esperan hasta que se liquide su parte
why-venture-account-holder-has-entries = confirma o descarta los apuntes pendientes antes de cambiar el titular de la cuenta
why-venture-silent-account-holder = un socio que no responde no puede ser el titular de la cuenta
why-venture-more-than-paid = solo se puede anular { $paid } de esta participación, que es menos que { $amount }
why-venture-no-share = este grupo no ha pagado esa participación
why-venture-no-payment-limit = el grupo no tiene un límite para pagar costes compartidos, así que este pago necesita una votación
why-venture-payee-not-a-partner = el límite para costes compartidos solo cubre pagos a los socios del grupo
why-venture-cost-already-paid = este coste ya se ha pagado
why-venture-no-joint-group-named = el apunte no indica ningún grupo conjunto
why-venture-cannot-confirm-own-entry = el apunte debe confirmarlo otro socio
why-venture-not-account-holder = este paso debe darlo el socio titular de la cuenta bancaria
why-venture-partners-only = solo los tesoreros de los socios llevan los libros de un grupo conjunto
why-venture-entries-waiting = confirma o descarta los apuntes pendientes antes de cerrar el proyecto conjunto
why-venture-no-longer-silent = el socio ha vuelto a responder, así que para excluirlo hace falta una propuesta nueva
why-venture-seconds = el plazo en segundos para aprobarla
why-venture-partners = el número de socios
